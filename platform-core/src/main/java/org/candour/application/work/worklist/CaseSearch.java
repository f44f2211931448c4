package org.candour.application.work.worklist;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.CaseViewBuilder;
import org.candour.application.cases.files.AttachmentSearch;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.referral.UnacceptedReferral;
import org.candour.application.common.request.CaseWords;
import org.candour.application.common.request.QueryRunner;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.search.SearchableText;
import org.candour.application.common.store.Batches;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.MeetingRow;
import org.candour.application.common.store.PageOfCases;
import org.candour.application.common.store.ReadKind;
import org.candour.application.common.store.referral.PublicReferralRow;
import org.candour.application.common.words.Clues;
import org.candour.application.common.words.StoredTextMatch;
import org.candour.application.meetings.minutes.MinutesPart;
import org.candour.application.work.search.MeetingContent;
import org.candour.application.work.search.NotSearched;
import org.candour.application.work.search.SearchCandidates;
import org.candour.application.work.search.SearchResults;
import org.candour.application.work.search.SearchResults.MeetingMatch;
import org.candour.application.work.worklist.CaseConfirmer.Match;
import org.candour.application.work.worklist.CaseConfirmer.Way;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.SearchNormaliser;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.time.PartialDate;
import org.candour.engine.family.CasePeople;
import org.candour.engine.family.FamilyMember;
import org.candour.engine.protections.WarnedAddresses;

/**
 * Finds cases and unaccepted referrals by name, date of birth or text, and meetings by their
 * minutes and files.
 *
 * <p>A case counts only if it matches in the user's own view of it, so neither results nor totals
 * reveal anything hidden.
 */
record CaseSearch(QueryRunner queries, AttachmentSearch attachments, TenantUser user) {
  /** How many cases one transaction selects by their words. */
  private static final int FILTER_BATCH = 1_000;

  private static final int MIN_WORD_LENGTH = 2;
  private static final Set<String> FILLER_WORDS = Set.of("case", "the", "no", "number", "re");
  private static final Pattern NUMBER = Pattern.compile("[0-9]{1,4}");

  private record Matches(
      List<Match> cases,
      List<MeetingMatch> meetings,
      List<SearchResults.ReferralMatch> referrals) {}

  /** Matches in meetings: by case id for a case's item, otherwise by meeting. */
  private record MeetingMatches(Map<String, ListRows.Found> byCase, List<MeetingMatch> general) {}

  /** One page of results. Counting stops at {@link ListRows#COUNT_CAP}, or just past the page. */
  SearchResults search(String typed, int page) {
    long limit = Math.max(ListRows.COUNT_CAP, (page + 1L) * PageOfCases.SIZE);
    Matches matches = find(accessibleCases(), typed, limit + 1);
    ListRows.Page<Match> cases = ListRows.Page.of(matches.cases(), page, PageOfCases.SIZE);
    return new SearchResults(
        new ListRows.Page<>(
            read(request -> rows(request, cases.rows())),
            page,
            PageOfCases.SIZE,
            Math.min(cases.total(), limit),
            cases.total() > limit),
        ListRows.Page.of(matches.meetings(), page, PageOfCases.SIZE),
        ListRows.Page.of(matches.referrals(), page, PageOfCases.SIZE),
        NotSearched.BY_CASE_SEARCH);
  }

  /** Puts the case that has a closed duplicate's referral before that duplicate. */
  ListRows.Page<ListRows.CaseRow> withKeptCase(ListRows.Page<ListRows.CaseRow> found) {
    if (found.total() != 1
        || found.rows().stream().noneMatch(row -> row.status().equals(JournalWriter.MISTAKE))) {
      return found;
    }
    List<Match> kept =
        byReferral(accessibleCases(), new ReferralSearch(found.rows().get(0).reference()));
    List<ListRows.CaseRow> both = new ArrayList<>(read(request -> rows(request, kept)));
    both.addAll(found.rows());
    return ListRows.Page.of(both, found.number(), found.size());
  }

  private List<Match> byReferral(List<CaseRow> cases, ReferralSearch search) {
    List<String> candidates = read(search::candidates);
    return confirm(
        cases.stream().filter(row -> candidates.contains(row.id())).toList(),
        search::in,
        Long.MAX_VALUE);
  }

  /** All cases about a person who seems to be this one, then those that share a family member. */
  List<ListRows.CaseRow> about(CaseSubject person, List<CaseSubject> relatives) {
    CasePeople people = new CasePeople(person.everyone(), relatives);
    List<CaseSubject> family = people.distinctive();
    if (person.label().isEmpty() && family.isEmpty()) {
      return List.of();
    }
    List<CaseRow> cases = accessibleCases();
    List<Match> matches = new ArrayList<>(bySubject(cases, people::hasSubject, Long.MAX_VALUE));
    matches.addAll(
        byFamily(
            without(cases, matches),
            RelativeSearch.forPeople(family),
            other -> family.stream().anyMatch(other::resembles),
            Long.MAX_VALUE));
    return read(request -> rows(request, matches));
  }

  private static List<CaseRow> without(List<CaseRow> cases, List<Match> matches) {
    Set<String> found = matches.stream().map(match -> match.row().id()).collect(Collectors.toSet());
    return cases.stream().filter(row -> !found.contains(row.id())).toList();
  }

  /** The cases in which any member of the family matches. */
  private List<Match> byFamily(
      List<CaseRow> cases, RelativeSearch search, Predicate<CaseSubject> isMeant, long limit) {
    if (cases.isEmpty() || limit <= 0) {
      return List.of();
    }
    return confirm(cases, List.of(inFamily(cases, search, isMeant)), limit);
  }

  private Way inFamily(List<CaseRow> cases, RelativeSearch search, Predicate<CaseSubject> isMeant) {
    Set<String> candidates = withStored(cases, search.clues(), search.match());
    Set<String> asSubject =
        cases.stream()
            .filter(row -> row.about().everyone().stream().anyMatch(isMeant))
            .map(CaseRow::id)
            .collect(Collectors.toSet());
    return new Way(
        row -> candidates.contains(row.id()) || asSubject.contains(row.id()),
        view ->
            Stream.concat(
                        view.family().members().stream()
                            .filter(
                                member ->
                                    !view.family().isAnySubject(member)
                                        || asSubject.contains(view.id())),
                        view.referrals().furtherPeople())
                    .map(FamilyMember::identity)
                    .anyMatch(isMeant)
                ? Optional.of(ListRows.Found.byRelative())
                : Optional.empty());
  }

  private List<CaseRow> accessibleCases() {
    return read(request -> new SearchCandidates(request).accessibleCases());
  }

  private static List<ListRows.CaseRow> rows(RequestContext request, List<Match> matches) {
    return new WorkListQueries(request)
        .rows(
            matches.stream().map(Match::row).toList(),
            matches.stream().collect(Collectors.toMap(match -> match.row().id(), Match::found)));
  }

  /** A date is tried as a date of birth first, then as text. */
  private Matches find(List<CaseRow> cases, String typed, long limit) {
    List<Match> joined =
        ReferralSearch.ofReceipt(typed).map(search -> byReferral(cases, search)).orElse(List.of());
    if (!joined.isEmpty()) {
      return new Matches(joined, List.of(), List.of());
    }
    Optional<Matches> born =
        BirthDateQuery.find(typed)
            .map(
                day ->
                    byBirth(
                        cases, day, significantWords(BirthDateQuery.withoutDate(typed)), limit));
    if (born.isPresent() && !born.get().cases().isEmpty()) {
      return born.get();
    }
    Matches written = byWords(cases, typed, limit);
    return born.filter(found -> !found.referrals().isEmpty())
        .map(found -> new Matches(written.cases(), written.meetings(), found.referrals()))
        .orElse(written);
  }

  private Matches byBirth(List<CaseRow> cases, String day, List<String> words, long limit) {
    Predicate<CaseSubject> isBorn = subject -> subject.born().equals(Optional.of(day));
    Predicate<CaseSubject> isMeant = isBorn.and(subject -> subject.matchesName(words));
    List<Match> exact = new ArrayList<>(bySubject(cases, isMeant, limit));
    List<String> stored = BirthDateQuery.date(day).map(LocalDate::toString).stream().toList();
    exact.addAll(
        byFamily(without(cases, exact), RelativeSearch.of(stored), isMeant, limit - exact.size()));
    BirthDateQuery.date(day)
        .ifPresent(
            date ->
                exact.addAll(
                    byEarlierBirth(without(cases, exact), date, words, limit - exact.size())));
    Predicate<CaseSubject> isSimilar = isBorn.and(subject -> subject.matchesNameFuzzily(words));
    return new Matches(
        exact.isEmpty() ? bySubject(cases, isSimilar, limit) : exact,
        List.of(),
        referrals(isMeant, isSimilar, referral -> false));
  }

  /** An agency's records may still have a subject's date of birth as it was before a correction. */
  private List<Match> byEarlierBirth(
      List<CaseRow> cases, LocalDate born, List<String> words, long limit) {
    Predicate<CaseSubject> isNamed = subject -> subject.matchesName(words);
    List<CaseRow> named =
        cases.stream().filter(row -> row.about().everyone().stream().anyMatch(isNamed)).toList();
    return confirm(
        read(request -> request.data().cases().words().mayHave(Clues.toDay(born), named)),
        view ->
            view.history().stream()
                .filter(entry -> hasSubject(view, isNamed) && givesBirth(view, entry, born))
                .findFirst()
                .map(entry -> ListRows.Found.in(entry.sequence(), view.formatter().title(entry))),
        limit);
  }

  private static boolean givesBirth(CaseView view, JournalEntry entry, LocalDate born) {
    return WarnedAddresses.holdsFacts(entry.event())
        && entry.event().answers().entrySet().stream()
            .filter(
                answer -> view.frameworks().meanings().of(answer.getKey()) == Meaning.SUBJECT_BIRTH)
            .anyMatch(
                answer ->
                    answer.getValue().open().knownDay().equals(Optional.of(PartialDate.of(born))));
  }

  private Matches byWords(List<CaseRow> cases, String typed, long limit) {
    List<String> significant = significantWords(typed);
    // A person may be called Case, No or Re.
    List<String> words = significant.isEmpty() ? SearchNormaliser.terms(typed) : significant;
    List<Match> numbered = byNumber(cases, words);
    if (!numbered.isEmpty() || words.stream().noneMatch(word -> word.length() >= MIN_WORD_LENGTH)) {
      return new Matches(numbered, List.of(), List.of());
    }
    List<Match> matches =
        new ArrayList<>(bySubject(cases, subject -> subject.matchesName(words), limit));
    List<CaseRow> others = without(cases, matches);
    Predicate<String> matcher =
        text ->
            !significant.isEmpty()
                && SearchNormaliser.isIn(SearchNormaliser.searchable(text), words);
    AttachmentSearch.Matches inFiles =
        significant.isEmpty()
            ? AttachmentSearch.Matches.NONE
            : attachments.containing(
                user.partnership(),
                words,
                queries.read(user, request -> request.caller().inBusinessUnit()).orElse(false));
    MeetingMatches meetings = inMeetings(matcher, inFiles);
    RelativeSearch relatives = RelativeSearch.of(List.of(String.join(" ", words), typed));
    List<Way> ways =
        List.of(
            inFamily(others, relatives, person -> person.matchesName(words)),
            inText(others, typed, matcher, inFiles, meetings.byCase()));
    matches.addAll(confirm(others, ways, limit - matches.size()));
    return new Matches(
        matches.isEmpty()
            ? bySubject(cases, subject -> subject.matchesNameFuzzily(words), limit)
            : matches,
        meetings.general(),
        referrals(
            person -> person.matchesName(words),
            person -> person.matchesNameFuzzily(words),
            referral ->
                referral.row().reference().equalsIgnoreCase(typed.strip())
                    || inFiles.subjects().contains(referral.row().reference())
                    || SearchableText.matches(referral, matcher)));
  }

  /** Like cases, referrals match by a similar name only if none matches exactly. */
  private List<SearchResults.ReferralMatch> referrals(
      Predicate<CaseSubject> isMeant,
      Predicate<CaseSubject> isSimilar,
      Predicate<UnacceptedReferral> hasText) {
    return read(
        request -> {
          List<PublicReferralRow> exact = new ArrayList<>();
          List<PublicReferralRow> similar = new ArrayList<>();
          for (PublicReferralRow row : new SearchCandidates(request).referrals()) {
            UnacceptedReferral.of(request, row)
                .ifPresent(
                    referral -> {
                      CaseView view = new CaseViewBuilder(request).ofReferral(referral);
                      if (hasSubject(view, isMeant)
                          || view.family().members().stream()
                              .map(FamilyMember::identity)
                              .anyMatch(isMeant)
                          || hasText.test(referral)) {
                        exact.add(row);
                      } else if (hasSubject(view, isSimilar)) {
                        similar.add(row);
                      }
                    });
          }
          List<PublicReferralRow> found = exact.isEmpty() ? similar : exact;
          if (!found.isEmpty()) {
            request.logAccess(ReadKind.SEARCH, Ids.ofPartnership(request.partnership()));
          }
          return found.stream()
              .map(
                  row ->
                      new SearchResults.ReferralMatch(
                          row.reference(),
                          row.received(),
                          row.state() == PublicReferralRow.State.DECLINED))
              .toList();
        });
  }

  /** Without the filler in "the Hawthorn case" or "case 12". */
  private static List<String> significantWords(String typed) {
    return SearchNormaliser.terms(typed).stream()
        .filter(word -> !FILLER_WORDS.contains(word))
        .toList();
  }

  /** By the number at the end of a reference, of any year. */
  private static List<Match> byNumber(List<CaseRow> cases, List<String> words) {
    if (words.size() != 1 || !NUMBER.matcher(words.get(0)).matches()) {
      return List.of();
    }
    String suffix = String.format(Locale.ROOT, "-%04d", Integer.parseInt(words.get(0)));
    return cases.stream()
        .filter(row -> row.reference().endsWith(suffix))
        .map(row -> new Match(row, ListRows.Found.byName()))
        .toList();
  }

  private List<Match> bySubject(List<CaseRow> cases, Predicate<CaseSubject> isMeant, long limit) {
    return confirm(
        cases.stream().filter(row -> row.about().everyone().stream().anyMatch(isMeant)).toList(),
        view -> hasSubject(view, isMeant) ? Optional.of(ListRows.Found.byName()) : Optional.empty(),
        limit);
  }

  private static boolean hasSubject(CaseView view, Predicate<CaseSubject> isMeant) {
    return CaseSubject.of(view.assessment().facts()).everyone().stream().anyMatch(isMeant);
  }

  private Way inText(
      List<CaseRow> cases,
      String typed,
      Predicate<String> matcher,
      AttachmentSearch.Matches inFiles,
      Map<String, ListRows.Found> inMinutes) {
    Set<String> inNotes =
        queries
            .read(user, request -> new SearchCandidates(request).casesWithOwnNote(matcher))
            .orElse(Set.of());
    Set<String> candidates = new HashSet<>(storedTextMatches(cases, typed));
    candidates.addAll(inNotes);
    candidates.addAll(inFiles.subjects());
    candidates.addAll(inMinutes.keySet());
    return new Way(
        row -> candidates.contains(row.id()),
        view ->
            newestEntry(view, matcher, inFiles.entriesIn(view.history()))
                .or(() -> Optional.ofNullable(inMinutes.get(view.id())))
                .or(
                    () ->
                        Optional.of(ListRows.Found.inOwnNote())
                            .filter(note -> inNotes.contains(view.id()))));
  }

  private static Optional<ListRows.Found> newestEntry(
      CaseView view, Predicate<String> matcher, Set<Long> withFile) {
    return view.history().stream()
        .sorted(Comparator.comparing(JournalEntry::sequence).reversed())
        .filter(
            entry -> withFile.contains(entry.sequence()) || SearchableText.matches(entry, matcher))
        .findFirst()
        .map(entry -> ListRows.Found.in(entry.sequence(), view.formatter().title(entry)));
  }

  /** The ids of the cases that have all the words in one stored value. */
  private Set<String> storedTextMatches(List<CaseRow> cases, String typed) {
    List<String> words =
        Arrays.stream(typed.split("[^\\p{L}\\p{M}\\p{N}]+"))
            .filter(
                word ->
                    word.length() >= MIN_WORD_LENGTH
                        && !FILLER_WORDS.contains(SearchNormaliser.of(word)))
            .toList();
    return words.isEmpty()
        ? Set.of()
        : withStored(
            cases,
            Clues.toText(significantWords(typed)),
            StoredTextMatch.inAnyValue(List.of(words)));
  }

  /** The ids of the cases that have a matching value. Only those with the clues are read. */
  private Set<String> withStored(List<CaseRow> cases, Clues clues, StoredTextMatch match) {
    Set<String> matching = new HashSet<>();
    for (List<CaseRow> batch : Batches.of(cases, FILTER_BATCH)) {
      read(request -> {
            CaseWords words = request.data().cases().words();
            return words.withValue(match, words.mayHave(clues, batch));
          })
          .forEach(row -> matching.add(row.id()));
    }
    return matching;
  }

  private MeetingMatches inMeetings(Predicate<String> matcher, AttachmentSearch.Matches inFiles) {
    MeetingMatches matches = new MeetingMatches(new HashMap<>(), new ArrayList<>());
    for (MeetingRow row :
        read(request -> new SearchCandidates(request).meetings(matcher, inFiles))) {
      queries
          .read(user, request -> MeetingContent.load(request, row))
          .ifPresent(meeting -> collect(meeting, matcher, inFiles, matches));
    }
    return matches;
  }

  private static void collect(
      MeetingContent meeting,
      Predicate<String> matcher,
      AttachmentSearch.Matches inFiles,
      MeetingMatches matches) {
    MeetingRow row = meeting.row();
    List<MinutesPart> parts = meeting.partsMatching(matcher);
    ListRows.Found found = ListRows.Found.inMinutes(row, meeting.title());
    parts.stream()
        .flatMap(part -> meeting.caseOf(part).stream())
        .forEach(caseId -> matches.byCase().putIfAbsent(caseId, found));
    boolean inMinutes = parts.stream().anyMatch(part -> meeting.caseOf(part).isEmpty());
    if (inMinutes
        || meeting.businessMatches(matcher)
        || meeting
            .allFiles()
            .anyMatch(file -> matcher.test(file.name()) || inFiles.files().contains(file.id()))) {
      matches
          .general()
          .add(new MeetingMatch(row.body(), row.meeting(), meeting.title(), inMinutes));
    }
  }

  /** The first {@code limit} candidates that match in the user's view. */
  private List<Match> confirm(
      List<CaseRow> candidates, Function<CaseView, Optional<ListRows.Found>> finder, long limit) {
    return confirm(candidates, List.of(new Way(row -> true, finder)), limit);
  }

  private List<Match> confirm(List<CaseRow> cases, List<Way> ways, long limit) {
    return new CaseConfirmer(queries, user).confirm(cases, ways, limit);
  }

  private <T> List<T> read(Function<RequestContext, List<T>> query) {
    return queries.read(user, query).orElse(List.of());
  }
}
