package org.candour.application.common.request;

import java.util.stream.Stream;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.AccessEngine;
import org.candour.engine.access.CaseVisibilityFilter;
import org.candour.engine.access.VisibleCase;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.validation.Journal;

/**
 * The protected words of a case whose source a person may read. An author is told of a match only
 * with these, so that they cannot learn anything else by trying words.
 */
public record ReadableProtections(RequestContext request, PersonId person) {
  /** Returns the case's restricted sentences and hidden addresses, including those copied to it. */
  public RestrictedWords in(String caseId) {
    LoadedCase loaded = request.load(caseId);
    return readable(loaded, RestrictedContent.in(loaded.caseFile().journal()));
  }

  /** Returns the same without the sentences that another case restricts. */
  RestrictedWords originatingIn(String caseId) {
    LoadedCase loaded = request.load(caseId);
    return readable(
        loaded,
        RestrictedContent.in(loaded.caseFile().journal())
            .except(
                restriction ->
                    restriction.questions().contains(RestrictedContent.ELSEWHERE.field())));
  }

  private RestrictedWords readable(LoadedCase loaded, RestrictedContent content) {
    RestrictedWords all = content.words();
    if (all.isEmpty() || !loaded.accessOf(person).open()) {
      return RestrictedWords.NONE;
    }
    VisibleCase visible = AccessEngine.visibleTo(loaded.caseFile(), loaded.assessment(), person);
    if (!visible.toDeclare().isEmpty()) {
      return RestrictedWords.NONE;
    }
    // Alone, because a part of a journal is protected as the whole is.
    RestrictedWords seen =
        RestrictedContent.in(Journal.of(visible.journal()).alone()).exceptAddresses().words();
    // Someone who only typed an address must not learn that it is the hidden one.
    CaseVisibilityFilter filter =
        AccessEngine.visibility(loaded.caseFile(), loaded.assessment(), person);
    boolean readsAddresses = filter.reads(ReviewType.OF_CASE) || filter.handlesContacts();
    return RestrictedWords.union(
        Stream.of(
            all.withoutAddresses().only(seen::contains),
            loaded.caseFile().authorityAt(request.now()).partnershipWidePost(person).isPresent()
                ? all.onlyAddresses()
                : RestrictedWords.NONE,
            readsAddresses
                ? content.except(any -> true).words().onlyAddresses()
                : RestrictedWords.NONE));
  }
}
