// Lets Ordain replace or remove only the files that it wrote, and that have not changed since.
//
// Each such file has a stamp: a hash of its contents, its name and its folder's name. The stamp is
// an extended attribute, so an output folder has no index to lock, and looks the same to scripts.
// Where the file system has no attributes, the stamp of NAME is the file .NAME.ordain. A file
// without a valid stamp is the user's. A folder's stamp covers all that it contains.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>

#include "tools/files/output_file.h"
#include "tools/files/warnings.h"

namespace ordain {

void stamp_as_own(const std::filesystem::path& path);
bool is_own_file(const std::filesystem::path& path);

// Removes the file or folder if it is Ordain's own. Returns whether the name is now free.
bool remove_if_own(const std::filesystem::path& path);
// Removes Ordain's own files at any depth, and the folders that this leaves empty.
void remove_own_files(const std::filesystem::path& folder);

// A backup of NAME is NAME.~1~, or the next free number. A hidden one begins with a dot, so that a
// pattern such as part-* does not match it.
enum class Backup : uint8_t { visible, hidden };
bool is_backup_name(const std::filesystem::path& path);
// Copies a file, unless its last backup is equal, and returns the backup's path. Throws InputError.
std::string back_up_file(const std::filesystem::path& path, Backup kind = Backup::visible);
// Returns false if the name `backup` is taken. Throws InputError.
bool copy_as_backup(const std::filesystem::path& path, const std::filesystem::path& backup);
Warning backup_warning(const std::string& path, const std::string& backup);

// These three keep a file of the user's as a backup, with a warning. They throw InputError.
void vacate_path(const std::filesystem::path& path, const Warn& warn,
                 Backup kind = Backup::visible);
void close_own_file(OutputFile& file, const Warn& warn, Backup kind = Backup::visible);
void write_own_file(const std::string& option, const std::filesystem::path& path,
                    std::string_view text, const Warn& warn, Backup kind = Backup::visible);

}  // namespace ordain
