// A course: the scenarios, lessons and documents of a folder, read into memory to be published.
#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "tools/explorer/server/shelf.h"

namespace ordain::explorer {

struct Course {
  std::string index;                         // the scenarios, as Shelf::index() lists them
  std::map<std::string, std::string> files;  // the text for each path
};

// Both throw InputError for a lab.json that cannot be read. A course omits such files.
bool is_of_hidden_test(const std::filesystem::path& file);
Course read_course(Shelf& shelf);

// The home page shows this list, and has no other way to reveal a lesson.
inline constexpr const char* kLessonList = "lessons/README.md";
// Adds each lesson that the list omits.
void list_lessons(Course& course);
// Returns that complete list without reading the scenarios; nothing if the folder has no such file
// and no lesson.
std::optional<std::string> lesson_list(const Shelf& shelf);

// The explorer and its core as one file, in the page's folder.
inline constexpr const char* kEmptyPage = "run.html";
// The course as one file, beside a published or served page.
inline constexpr const char* kCoursePage = "course.html";

// Throws InputError if a lesson uses a scenario that is not part of the course.
void check_complete(const Course& course);

// Embeds the course in the explorer's one-file page, as `Inside` in web/src/model/library.ts.
std::string course_page(std::string empty_page, const Course& course);
bool is_course_page(std::string_view page);

// Inserts the element at the end of the page's head.
std::string with_in_head(std::string page, std::string_view element);

}  // namespace ordain::explorer
