// Reads and writes real files page by page, so that holes cost nothing.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "sim/core/file_changes.h"
#include "tools/programs/runner/os.h"

namespace ordain::runner {

Descriptor open_to_read(const std::string& path);
uint64_t size_of(const Descriptor& file);
// Returns fewer bytes at the end of the file.
std::string read_at(const Descriptor& file, uint64_t offset, uint64_t size);
void write_at(const Descriptor& file, uint64_t offset, std::string_view data);

// Visits the pages outside holes in order, until `visit` returns false. The host's file system
// decides whether a page of zeros is a hole. Moves the file's offset.
using PageVisitor = std::function<bool(uint64_t index, std::string_view page)>;
void for_each_page(const Descriptor& file, const PageVisitor& visit);

FileContents read_contents(const Descriptor& file);
// These two require that `to` is empty.
void write_contents(const FileContents& from, const Descriptor& to);
void copy_contents(const Descriptor& from, const Descriptor& to);

// Makes a range within the file read as zeros.
void punch_hole(const Descriptor& file, uint64_t offset, uint64_t size);

}  // namespace ordain::runner
