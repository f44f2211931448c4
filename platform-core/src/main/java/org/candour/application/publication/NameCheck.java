package org.candour.application.publication;

import java.util.List;
import org.candour.application.cases.CaseView;
import org.candour.document.inspect.TextBlock;
import org.candour.document.inspect.TextLocation;

/** Searches a short text, which people outside a case will read, for the case's own details. */
public final class NameCheck {
  private NameCheck() {}

  /** Returns the words that match. It looks only for details that the reader can see. */
  public static List<String> matches(CaseView view, String text) {
    return new IdentifierSearch(
            CaseIdentifiers.of(view.reference(), view.history(), view.framework().agencies()))
        .in(TextBlock.of(TextLocation.SUMMARY, text)).stream()
            .map(IdentifierMatch::found)
            .distinct()
            .toList();
  }
}
