// Recognises scenarios and lessons by their contents, so that the other files of a served folder,
// such as credentials and private notes, are not published.
#pragma once

#include <string>
#include <vector>

namespace ordain::explorer {

// A scenario with mistakes counts, even if it is not valid JSON, so that the editor can open it.
bool resembles_scenario(const std::string& text);
bool resembles_lesson(const std::string& text);

bool is_image_file(const std::string& path);

// Returns the Markdown files and images that the document `file` links to. Paths are relative to
// the folder.
std::vector<std::string> linked_documents(const std::string& file, const std::string& text);

}  // namespace ordain::explorer
