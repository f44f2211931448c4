package org.candour.application.meetings.minutes;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseAccessProjection;
import org.candour.application.common.store.disclosure.DisclosureRepository;
import org.candour.engine.AccessEngine;
import org.candour.engine.meetings.BusinessAgenda;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.protections.RestrictedWords;

/**
 * The restricted words that are sought in minutes outside their own case's item.
 *
 * <p>Text that the reader can write is never searched for words that are hidden from them. They
 * could otherwise type guesses, and see which one is withheld.
 *
 * @param inNotes what is withheld from the business unit's notes
 * @param inRecord what is withheld from the rest, such as the title of other business
 */
record OtherCasesWords(RestrictedWords inNotes, RestrictedWords inRecord) {
  /** One case's words: the addresses that the reader may know, and whatever they may not. */
  private record OfCase(RestrictedWords known, RestrictedWords hidden) {}

  /** Returns what the cases on the agenda hide from the reader. */
  static OtherCasesWords onPage(MinutesGenerator minutes) {
    return new OtherCasesWords(hidden(minutes.request(), onAgenda(minutes)), RestrictedWords.NONE);
  }

  /** Returns the words that a download withholds, which include the addresses that cases hide. */
  static OtherCasesWords inDownload(MinutesGenerator minutes) {
    RequestContext request = minutes.request();
    List<OfCase> cases = Stream.concat(onAgenda(minutes), withWarning(request)).toList();
    RestrictedWords known = RestrictedWords.union(cases.stream().map(OfCase::known));
    return new OtherCasesWords(
        RestrictedWords.union(Stream.of(known, hidden(request, cases.stream()))), known);
  }

  private static RestrictedWords hidden(RequestContext request, Stream<OfCase> cases) {
    return request.caller().inBusinessUnit()
        ? RestrictedWords.NONE
        : RestrictedWords.union(cases.map(OfCase::hidden));
  }

  private static Stream<OfCase> onAgenda(MinutesGenerator minutes) {
    return Stream.concat(
            minutes.meeting().items().stream().map(item -> item.caseId()),
            BusinessAgenda.of(minutes.bodyFile()).at(minutes.meeting().meeting()).stream()
                .flatMap(item -> item.caseId().stream()))
        .distinct()
        .flatMap(id -> of(minutes.request(), id, RestrictedWords::acrossCases));
  }

  /** A case that the meeting did not discuss is recognised only by a house or a postcode. */
  private static Stream<OfCase> withWarning(RequestContext request) {
    return request
        .repository(DisclosureRepository.class)
        .marked(request.partnership(), CaseAccessProjection.WARNED)
        .stream()
        .flatMap(row -> of(request, row.id(), words -> words.onlyAddresses().distinctive()));
  }

  private static Stream<OfCase> of(
      RequestContext request, String caseId, UnaryOperator<RestrictedWords> sought) {
    LoadedCase loaded = request.load(caseId);
    RestrictedWords all = RestrictedContent.in(loaded.caseFile().journal()).words();
    if (all.isEmpty()) {
      return Stream.empty();
    }
    RestrictedWords hidden =
        request.hasAccess(caseId)
            ? AccessEngine.visibility(loaded.caseFile(), loaded.assessment(), request.person())
                .restricted()
                .words()
            : all;
    RestrictedWords known = all.onlyAddresses().only(place -> !hidden.contains(place));
    return Stream.of(new OfCase(sought.apply(known), sought.apply(hidden)));
  }
}
