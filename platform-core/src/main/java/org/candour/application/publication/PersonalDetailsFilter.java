package org.candour.application.publication;

import org.candour.application.request.RequestContext;
import org.candour.document.inspect.TextBlock;
import org.candour.document.inspect.TextLocation;

/** Tells whether text from a case has any of the details that its publication is searched for. */
public final class PersonalDetailsFilter {

  private final IdentifierSearch search;

  public PersonalDetailsFilter(RequestContext request, RequestContext.OpenedCase opened) {
    search =
        new IdentifierSearch(
            CaseIdentifiers.of(
                opened.row().reference(),
                opened.journal().entries(),
                request.caller().framework().agencies()));
  }

  public boolean matches(String text) {
    return !search.in(TextBlock.of(TextLocation.SUMMARY, text)).isEmpty();
  }
}
