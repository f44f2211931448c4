package org.candour.application.records.subjectaccess;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.candour.application.cases.files.AttachmentSearch;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.request.VisibleHistory;
import org.candour.application.common.search.SearchableText;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.Batches;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.MeetingRow;
import org.candour.application.common.store.PageOfCases;
import org.candour.application.common.store.StoredValue;
import org.candour.application.common.store.notes.FormDraftRepository;
import org.candour.application.common.store.referral.PublicReferralRow;
import org.candour.application.records.subjectaccess.SubjectAccessResults.Excerpt;
import org.candour.application.records.subjectaccess.SubjectAccessResults.Result;
import org.candour.application.work.search.MeetingContent;
import org.candour.application.work.search.SearchCandidates;
import org.candour.application.work.search.SearchRepository;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.engine.text.NameComparator;

/**
 * Searches every case, meeting and person's record that the user can read for one person.
 *
 * <p>Unlike the ordinary search it rules out no case by its words, because a person may be named in
 * ways that a filter of words would miss. It reads a few cases at a time to bound memory.
 */
record PersonSearch(
    BusinessUnitReader reader,
    Requester requester,
    AttachmentSearch files,
    AttachmentSearch.Matches inFiles) {
  private static final int BATCH = 50;
  private static final int MAX_EXCERPTS = 10;
  private static final String STAGE = "search";

  /** Cases about the person first, then other cases, meetings and the partnership's people. */
  SubjectAccessResults run(int page) {
    List<Result> people =
        reader.people().stream().flatMap(person -> result(person).stream()).toList();
    List<Result> meetings = new ArrayList<>();
    Map<String, List<MeetingContent>> minutesByCase = new HashMap<>();
    for (MeetingRow row :
        reader.read(
            request ->
                new SearchCandidates(request).meetings(requester::isSingledOutIn, inFiles))) {
      MeetingContent meeting = reader.read(request -> MeetingContent.load(request, row));
      result(MeetingSections.ofMeeting(meeting)).ifPresent(meetings::add);
      meeting.partsMatching(requester::isSingledOutIn).stream()
          .flatMap(part -> meeting.caseOf(part).stream())
          .distinct()
          .forEach(id -> minutesByCase.computeIfAbsent(id, key -> new ArrayList<>()).add(meeting));
    }
    // Entries refer to the partnership's people by id, so stored text cannot rule a case out.
    List<Result> all = cases(minutesByCase, !people.isEmpty());
    all.sort(Comparator.comparing(result -> !result.aboutPerson()));
    reader
        .read(request -> new VisibleHistory(request).all())
        .forEach(review -> result(PastReviewRecords.of(review)).ifPresent(all::add));
    for (PublicReferralRow row :
        reader.read(request -> new SearchCandidates(request).referrals())) {
      reader
          .read(
              request ->
                  new RecordLoader(request)
                      .ofReferral(row.reference())
                      .flatMap(held -> result(request, held)))
          .ifPresent(all::add);
    }
    all.addAll(meetings);
    all.addAll(people);
    return reader.read(request -> finish(request, ListRows.Page.of(all, page, PageOfCases.SIZE)));
  }

  private List<Result> cases(Map<String, List<MeetingContent>> minutesByCase, boolean everyCase) {
    Set<String> withNotes =
        reader.read(
            request -> new SearchCandidates(request).casesWithOwnNote(requester::isSingledOutIn));
    Predicate<CaseRow> isCandidate =
        row ->
            everyCase
                || inFiles.subjects().contains(row.id())
                || withNotes.contains(row.id())
                || minutesByCase.containsKey(row.id())
                || requester.query().resembles(row.about());
    List<CaseRow> cases = reader.read(request -> new SearchCandidates(request).accessibleRecords());
    List<Result> results = new ArrayList<>();
    for (List<CaseRow> batch : Batches.of(cases, BATCH)) {
      List<CaseRow> others = batch.stream().filter(isCandidate.negate()).toList();
      List<CaseRow> withText =
          reader.read(request -> request.data().cases().words().withValue(this::matches, others));
      List<CaseRow> candidates =
          batch.stream().filter(row -> !others.contains(row) || withText.contains(row)).toList();
      for (CaseRow row : candidates) {
        List<MeetingContent> minutes = minutesByCase.getOrDefault(row.id(), List.of());
        reader.read(request -> search(request, row, minutes)).ifPresent(results::add);
      }
    }
    return results;
  }

  private boolean matches(StoredValue value) {
    return SearchableText.mayMatch(List.of(value), requester::isSingledOutIn);
  }

  private Optional<Result> search(
      RequestContext request, CaseRow row, List<MeetingContent> minutes) {
    Optional<Result> result =
        new SearchCandidates(request)
            .view(row)
            .flatMap(view -> result(request, new RecordLoader(request).ofCase(view, minutes)));
    if (result.isPresent()) {
      request.accessLog().subjectAccess(request.caller(), STAGE, row.id());
    }
    return result;
  }

  /** Where the person is recorded, the record's files are also read for a part of their name. */
  private Optional<Result> result(RequestContext request, HeldRecord held) {
    Mentions mentions = requester.in(held, Optional.empty());
    return result(
        held,
        mentions,
        file ->
            inFiles.files().contains(file)
                || (mentions.isRecorded()
                    && files.text(request, file).filter(mentions::matches).isPresent()));
  }

  private Optional<Result> result(HeldRecord held) {
    return result(held, requester.in(held, Optional.empty()), inFiles.files()::contains);
  }

  private Optional<Result> result(HeldRecord held, Mentions mentions, Predicate<String> inText) {
    PersonQuery query = requester.query();
    List<Excerpt> excerpts =
        Stream.concat(
                held.sections().stream().flatMap(section -> excerpts(section, mentions)),
                held.files().stream()
                    .map(HeldRecord.Attachment::file)
                    .filter(file -> inText.test(file.id()))
                    .map(
                        file ->
                            new Excerpt(
                                "Attached file: " + file.name(),
                                "This file mentions them, in its visible or hidden text.")))
            .toList();
    if (excerpts.isEmpty() && !query.resembles(held.subject())) {
      return Optional.empty();
    }
    return Optional.of(
        new Result(
            held.id(),
            held.title(),
            held.subject().displayText(),
            query.isSubject(held.subject()),
            excerpts.size(),
            excerpts.stream().limit(MAX_EXCERPTS).toList()));
  }

  private static Stream<Excerpt> excerpts(RecordSection section, Mentions mentions) {
    List<Excerpt> excerpts =
        section
            .texts()
            .flatMap(text -> mentions.excerpt(text).stream())
            .map(text -> new Excerpt(section.title(), text))
            .toList();
    return excerpts.isEmpty() && section.isAbout(mentions::matches)
        ? Stream.of(new Excerpt(section.title(), ""))
        : excerpts.stream();
  }

  /** Logs the search itself, found or not, and adds who holds what could not be searched. */
  private static SubjectAccessResults finish(
      RequestContext request, ListRows.Page<Result> results) {
    PartnershipId partnership = request.partnership();
    request.accessLog().subjectAccess(request.caller(), STAGE, Ids.ofPartnership(partnership));
    AccessScope scope = new SearchCandidates(request).scope();
    Map<String, String> names = request.data().names();
    return new SubjectAccessResults(
        results,
        request.repository(SearchRepository.class).otherNoteAuthors(partnership, scope).stream()
            .map(author -> PersonNames.nameOf(names, author))
            .sorted(NameComparator.UK)
            .toList(),
        request.repository(FormDraftRepository.class).authors(partnership, request.now()).stream()
            .map(author -> PersonNames.nameOf(names, author))
            .sorted(NameComparator.UK)
            .toList(),
        request.repository(SearchRepository.class).agenciesWithDrafts(partnership, scope).stream()
            .map(request.framework().register()::agencyName)
            .sorted(NameComparator.UK)
            .toList());
  }
}
