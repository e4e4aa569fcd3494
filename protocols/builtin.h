// The protocols that the program knows, registered by name: no static initialisers, so that what is
// linked in is what is listed here.
#pragma once

#include "sim/scenario/protocol.h"

namespace ordain {

// Whether the project has left CMake's ORDAIN_WHOLE on.
#ifdef ORDAIN_NOT_WHOLE
inline constexpr bool kWholeProgram = false;
#else
inline constexpr bool kWholeProgram = true;
#endif

const Registry& builtin_registry();

// For a program that knows more: registers what `more` does, behind those that ship. Requires that
// nobody has asked for the registry yet.
using Registration = void (*)(Registry&);
void register_also(Registration more);
// Whether every program knows it, as the explorer's page does, or only this one.
bool is_shipped(std::string_view protocol);

}  // namespace ordain
