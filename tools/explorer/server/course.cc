#include "tools/explorer/server/course.h"

#include <boost/archive/iterators/base64_from_binary.hpp>
#include <boost/archive/iterators/transform_width.hpp>
#include <filesystem>
#include <set>
#include <utility>

#include "sim/base/error.h"
#include "sim/base/json_writer.h"
#include "sim/scenario/json_reader.h"
#include "tools/explorer/lesson/lesson.h"
#include "tools/explorer/server/public_files.h"
#include "tools/explorer/server/site.h"
#include "tools/files/file_kinds.h"
#include "tools/files/path_claims.h"
#include "tools/files/read_file.h"
#include "tools/files/scenario_files.h"

namespace ordain::explorer {
namespace {

constexpr std::string_view kCourseElement =
    R"(<script type="application/json" id="ordain-inside">{"index":)";

// A file that is not text is copied as it is: the index does not list it.
std::string published_text(const Folder& folder, const std::string& file) {
  try {
    return folder.read_text(file).value_or("");
  } catch (const InputError&) {
    return folder.read(file).value_or("");
  }
}

std::string data_url(const std::string& file, const std::string& bytes) {
  namespace iterators = boost::archive::iterators;
  using Base64 = iterators::base64_from_binary<iterators::transform_width<const char*, 6, 8>>;
  return "data:" + type_of(file) + ";base64," +
         std::string(Base64(bytes.data()), Base64(bytes.data() + bytes.size()));
}

std::map<std::string, Lesson> lessons_in(const Course& course) {
  std::map<std::string, Lesson> out;
  for (const auto& [file, text] : course.files) {
    if (!file.ends_with(".md")) continue;
    try {
      out.emplace(file, read_lesson(text, file));
    } catch (const InputError&) {
      continue;  // a document, or a lesson whose errors the page shows when it is opened
    }
  }
  return out;
}

// Escapes the characters that would end the target of a Markdown link, or change its meaning.
std::string link_target(const std::string& path) {
  constexpr std::string_view kDigits = "0123456789ABCDEF";
  std::string out;
  for (const char c : path) {
    if (std::string_view(" ()%#?").find(c) == std::string_view::npos) {
      out += c;
    } else {
      const size_t code = static_cast<unsigned char>(c);
      out += {'%', kDigits[code / kDigits.size()], kDigits[code % kDigits.size()]};
    }
  }
  return out;
}

// Finds the scenarios that only hidden tests use, in the lab.json of any folder above them. A repro
// in such a folder counts too, because `grade --reveal` saves those of hidden tests and seeds.
class HiddenScenarios {
 public:
  bool contains(const std::filesystem::path& file) {
    const std::filesystem::path real = resolved_path(file);
    bool is_in_lab = false;
    for (std::filesystem::path folder = real; folder.has_filename();) {
      folder = folder.parent_path();
      const auto [known, is_new] = is_lab_.try_emplace(folder);
      if (is_new) known->second = add_lab(folder / "lab.json");
      is_in_lab = is_in_lab || known->second;
    }
    if (visible_.contains(real)) return false;
    return hidden_.contains(real) || (is_in_lab && peek_json(real).find("repro") != nullptr);
  }

 private:
  bool add_lab(const std::filesystem::path& file) {
    if (std::error_code ignored; !std::filesystem::is_regular_file(file, ignored)) return false;
    const Value lab = read_json(read_text_file(file, kMaxFileBytes), file);
    const Value* tests = lab.find("tests");
    if (tests == nullptr) return false;
    for (const Value& test : tests->items) {
      const Value* visibility = test.find("visibility");
      auto& list = visibility == nullptr || visibility->text == "visible" ? visible_ : hidden_;
      for (const char* key : {"/scenario", "/cluster", "/expose/scenario", "/catch/scenario"}) {
        if (const Value* name = test.at_pointer(key))
          list.insert(resolved_path(file.parent_path() / name->text));
      }
    }
    return true;
  }

  std::map<std::filesystem::path, bool> is_lab_;
  std::set<std::filesystem::path> hidden_, visible_;
};

}  // namespace

bool is_of_hidden_test(const std::filesystem::path& file) {
  return HiddenScenarios().contains(file);
}

Course read_course(Shelf& shelf) {
  Course out;
  HiddenScenarios hidden;
  for (const std::string& file : shelf.files()) {
    if (!hidden.contains(shelf.folder().root() / file))
      out.files[file] = published_text(shelf.folder(), file);
  }
  out.index = shelf.index([&](const std::string& file) { return out.files.contains(file); });
  return out;
}

void list_lessons(Course& course) {
  for (auto& [file, lesson] : lessons_in(course)) {
    if (is_replaced_folder(file)) continue;
    std::string& list = course.files[kLessonList];
    const std::string target =
        link_target(std::filesystem::path(file).lexically_relative("lessons").string());
    if (list.find("](" + target + "): ") != std::string::npos) continue;
    for (char& c : lesson.idea) c = c == '\n' ? ' ' : c;
    list += "\n1. [" + lesson.title + "](" + target + "): " + lesson.idea + " " +
            std::to_string(lesson.minutes) + " minutes\n";
  }
}

std::optional<std::string> lesson_list(const Shelf& shelf) {
  Course course;
  for (const std::string& file : shelf.documents()) {
    if (file.ends_with(".md")) course.files[file] = published_text(shelf.folder(), file);
  }
  list_lessons(course);
  const auto list = course.files.find(kLessonList);
  return list == course.files.end() ? std::nullopt : std::optional(list->second);
}

void check_complete(const Course& course) {
  for (const auto& [file, lesson] : lessons_in(course)) {
    for (const LessonRun& run : lesson.runs) {
      const std::filesystem::path path = std::filesystem::path(file).parent_path() / run.path;
      if (run.path.empty() || course.files.contains(path.lexically_normal().string())) continue;
      throw InputError(file, Problem{std::to_string(run.place.line) + ":1",
                                     "the scenario " + run.path + " is not in the course's folder",
                                     "", "copy it there, or write a folder that contains both"});
    }
  }
}

std::string course_page(std::string empty_page, const Course& course) {
  std::string files;
  JsonWriter out(files);
  out.begin_array();
  for (const auto& [file, text] : course.files) {
    out.begin_object();
    out.field("file", file);
    out.field("text", is_image_file(file) ? data_url(file, text) : text);
    out.end_object();
  }
  out.end_array();
  std::string element(kCourseElement);
  for (const char c : course.index + R"(,"scenarios":)" + files + "}") {
    element += c == '<' ? std::string_view("\\u003c") : std::string_view(&c, 1);  // "</script>"
  }
  return with_in_head(std::move(empty_page), element + "</script>\n");
}

bool is_course_page(std::string_view page) {
  return page.find(kCourseElement) != std::string_view::npos;
}

std::string with_in_head(std::string page, std::string_view element) {
  const size_t head = page.find("</head>");
  page.insert(head == std::string::npos ? 0 : head, element);
  return page;
}

}  // namespace ordain::explorer
