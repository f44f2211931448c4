package org.candour.application.meetings.minutes;

import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.candour.application.common.identifiers.CaseIdentifiers;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseAccessProjection;
import org.candour.application.common.store.CaseRow;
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

  /** Returns what cases hide from the reader of these notes. */
  static OtherCasesWords onPage(MinutesGenerator minutes, List<String> notes) {
    RequestContext request = minutes.request();
    if (request.caller().inBusinessUnit() || notes.stream().allMatch(String::isEmpty)) {
      return new OtherCasesWords(RestrictedWords.NONE, RestrictedWords.NONE);
    }
    Stream<OfCase> cases =
        Stream.concat(onAgenda(minutes), notDiscussed(request, quotedIn(notes, request)));
    return new OtherCasesWords(hidden(request, cases), RestrictedWords.NONE);
  }

  /** Returns the words that a download withholds, which include the addresses that cases hide. */
  static OtherCasesWords inDownload(MinutesGenerator minutes) {
    RequestContext request = minutes.request();
    List<OfCase> cases =
        Stream.concat(onAgenda(minutes), notDiscussed(request, withWarning(request))).toList();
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
  private static Stream<OfCase> notDiscussed(RequestContext request, List<CaseRow> cases) {
    return cases.stream().flatMap(row -> of(request, row.id(), OtherCasesWords::houses));
  }

  private static RestrictedWords houses(RestrictedWords words) {
    return words.onlyAddresses().distinctive();
  }

  private static List<CaseRow> withWarning(RequestContext request) {
    return request
        .repository(DisclosureRepository.class)
        .marked(request.partnership(), CaseAccessProjection.WARNED);
  }

  /** Uses each case's cached identifiers, so that a page loads only the cases that it quotes. */
  private static List<CaseRow> quotedIn(List<String> notes, RequestContext request) {
    Map<CaseRow, CaseIdentifiers> warned =
        request.data().cases().identifiersOf(withWarning(request));
    RestrictedWords all =
        RestrictedWords.union(warned.values().stream().map(found -> houses(found.restricted())));
    List<String> quoting = notes.stream().filter(note -> !all.in(note).isEmpty()).toList();
    return warned.entrySet().stream()
        .filter(
            each ->
                quoting.stream()
                    .anyMatch(note -> !houses(each.getValue().restricted()).in(note).isEmpty()))
        .map(Map.Entry::getKey)
        .toList();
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
