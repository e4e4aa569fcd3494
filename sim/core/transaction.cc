#include "sim/core/transaction.h"

namespace ordain {

std::string transaction_text(const Transaction& transaction, bool has_results) {
  std::string out;
  const TransactionPart* previous = nullptr;
  for (const TransactionPart& part : transaction) {
    const std::string key = "k" + std::to_string(part.key), value = std::to_string(part.value);
    const char* separator = out.empty() ? "" : ", ";
    if (part.kind == PartKind::add) {
      out.append(separator).append(key).append(part.value < 0 ? " -= " + value.substr(1)
                                                              : " += " + value);
    } else {
      if (previous == nullptr || previous->kind != part.kind)
        out.append(separator).append(enum_name(part.kind));
      out += " " + key;
      if (part.has_value) {
        out += "=" + value;
      } else if (has_results || part.kind != PartKind::read) {
        out += "=initial";
      }
    }
    previous = &part;
  }
  return out;
}

std::string display_name(const Transaction& transaction) {
  return transaction_text(transaction, false);
}

}  // namespace ordain
