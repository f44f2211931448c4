package org.candour.domain.time;

import java.util.List;

/** Joins items as "a, b and c". */
final class ListPhrase {

  private ListPhrase() {}

  static String of(List<String> things) {
    int last = things.size() - 1;
    return last < 1
        ? String.join("", things)
        : String.join(", ", things.subList(0, last)) + " and " + things.get(last);
  }
}
