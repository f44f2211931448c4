package org.candour.application.common.disclosure;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.reports.LetterheadRepository;
import org.candour.application.common.store.reports.LetterheadRow;

/**
 * The partnership's contact details, as its papers print them. They are not from any case, so the
 * name check passes over them, but only where they appear whole.
 */
record OwnLetterhead(LetterheadRow row) {
  private static final String GAP = "[^\\p{L}\\p{N}]{1,8}";

  static Optional<OwnLetterhead> of(RequestContext request) {
    return request
        .repository(LetterheadRepository.class)
        .find(request.partnership())
        .filter(row -> !words(row.address()).isEmpty())
        .map(OwnLetterhead::new);
  }

  /** Returns the text with spaces in their place, so that every other word keeps its position. */
  String blankIn(String text) {
    String details =
        words(row.address())
            + labelled("Telephone", row.telephone())
            + labelled("Email", row.email());
    return Pattern.compile("(?<![\\p{L}\\p{N}])" + details + "(?![\\p{L}\\p{N}])")
        .matcher(text)
        .replaceAll(match -> " ".repeat(match.end() - match.start()));
  }

  private static String labelled(String label, String detail) {
    return detail.isEmpty() ? "" : GAP + words(label + " " + detail);
  }

  private static String words(String text) {
    return Pattern.compile(GAP)
        .splitAsStream(text)
        .filter(word -> !word.isEmpty())
        .collect(Collectors.joining(GAP));
  }
}
