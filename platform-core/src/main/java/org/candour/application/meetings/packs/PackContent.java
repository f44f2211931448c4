package org.candour.application.meetings.packs;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.CaseViewBuilder;
import org.candour.application.cases.files.FileView;
import org.candour.application.cases.papers.DeclaredMeanings;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.Ids;
import org.candour.application.meetings.MeetingFiles;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.MeetingViewLoader;
import org.candour.application.meetings.business.AgendaLine;
import org.candour.application.meetings.business.BusinessView;
import org.candour.application.meetings.business.BusinessViewBuilder;
import org.candour.document.write.pdf.Passage;
import org.candour.document.write.pdf.Passage.Labelled.Row;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.time.LondonTime;
import org.candour.engine.meetings.MeetingStatus;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;

/**
 * Everything a user may read today of a meeting or review, as it was known at an instant.
 *
 * @param subject the subject id of the case or body
 * @param parts the papers, in the order of the agenda
 * @param agenda the items that were on the agenda, in the order of the meeting's
 * @param replaces the sentence that names the earlier paper which a part replaces, by its key
 * @param meanings the version of the policy whose meanings its sentences use
 */
record PackContent(
    Caller caller,
    Optional<CaseView> inCase,
    Optional<MeetingView> atMeeting,
    String subject,
    String title,
    List<PackedPart> parts,
    List<PackReview> reviews,
    List<PackedPart> passedOn,
    Optional<PackMeeting> meeting,
    List<AgendaLine> agenda,
    Map<String, String> replaces,
    int meanings) {

  static final String AGENDA = "agenda";

  /** Assembles the content for a new pack, or returns empty if the caller has no access. */
  static Optional<PackContent> of(RequestContext request, PackTarget target, Instant made) {
    FrameworkHistory policy = request.data().history();
    return of(request, target, made, DeclaredMeanings.current(policy), policy);
  }

  /** Assembles the content of a stored pack, with the meanings that it was created with. */
  static Optional<PackContent> of(RequestContext request, PackTarget target, PackRow pack) {
    FrameworkHistory policy = request.data().history();
    Optional<PackLayout> stored = pack.layout().map(PackLayout::read);
    DeclaredMeanings meanings =
        stored
            .map(
                layout ->
                    layout.isCurrent()
                        ? layout.meanings()
                        : policy
                            .on(LondonTime.dayOf(pack.made()))
                            .map(Framework::version)
                            .orElse(0))
            .map(version -> DeclaredMeanings.asAt(policy, version))
            .orElseGet(() -> DeclaredMeanings.current(policy));
    // A pack that was first laid out in an earlier way does not say which versions were scheduled.
    FrameworkHistory known =
        stored
            .filter(layout -> layout.isCurrent() && !layout.repaged())
            .map(layout -> policy.upTo(layout.meanings()))
            .orElse(policy);
    return of(request, target, pack.made(), meanings, known);
  }

  private static Optional<PackContent> of(
      RequestContext request,
      PackTarget target,
      Instant made,
      DeclaredMeanings meanings,
      FrameworkHistory policy) {
    return target instanceof PackTarget.OfMeeting ofMeeting
        ? new MeetingViewLoader(request)
            .of(ofMeeting.body(), ofMeeting.meeting(), made, policy)
            .map(view -> ofMeeting(request, ofMeeting, view, made, meanings, policy))
        : request
            .open(((PackTarget.OfReview) target).reference())
            .flatMap(
                opened ->
                    ofReview(
                        request, opened, ((PackTarget.OfReview) target).review(), made, meanings));
  }

  /** Returns the subject id under which the packs are stored, or empty if there is no such case. */
  static Optional<String> subject(RequestContext request, PackTarget target) {
    return target instanceof PackTarget.OfMeeting ofMeeting
        ? Optional.of(Ids.ofBody(ofMeeting.body()))
        : request.data().caseOf(((PackTarget.OfReview) target).reference()).map(CaseRow::id);
  }

  private static Optional<PackContent> ofReview(
      RequestContext request,
      RequestContext.OpenedCase opened,
      String review,
      Instant made,
      DeclaredMeanings meanings) {
    CaseView view = new CaseViewBuilder(request).ofCase(opened);
    return view.assessment()
        .review(review)
        .filter(status -> view.reads(review))
        .map(
            status ->
                new PackReview(request, opened, view, status, made, meanings, Optional.empty()))
        .map(
            only ->
                new PackContent(
                    request.caller(),
                    Optional.of(view),
                    Optional.empty(),
                    view.id(),
                    only.reviewName() + ": " + only.heading(),
                    only.parts(),
                    List.of(only),
                    List.of(),
                    Optional.empty(),
                    List.of(),
                    Map.of(),
                    meanings.version()));
  }

  /** Returns the files in the order attached, so that page 1 of a scan precedes page 2. */
  static List<FileView> filesInOrder(
      RequestContext request, String subject, List<JournalEntry> journal) {
    return FileView.attachedBy(request, subject, journal).stream()
        .sorted(Comparator.comparingLong(FileView::sequence))
        .toList();
  }

  private static PackContent ofMeeting(
      RequestContext request,
      PackTarget.OfMeeting of,
      MeetingView view,
      Instant made,
      DeclaredMeanings meanings,
      FrameworkHistory policy) {
    Optional<BusinessView> business =
        new BusinessViewBuilder(request).asAt(of.body(), of.meeting(), made, policy);
    MeetingAsPacked packed = MeetingAsPacked.of(request, view, made, policy);
    MeetingStatus then = packed.status();
    List<AgendaLine> lines = new ArrayList<>();
    List<AgendaLine> listedLater = new ArrayList<>();
    for (AgendaLine line : AgendaLine.all(view, business)) {
      boolean later = line instanceof AgendaLine.OfCase && then.item(line.id()).isEmpty();
      (later ? listedLater : lines).add(line);
    }
    Map<String, PackedPart> parts = new LinkedHashMap<>();
    Consumer<PackedPart> add = part -> parts.putIfAbsent(part.key(), part);
    if (!lines.isEmpty()) {
      add.accept(
          new PackedPart(AGENDA, "", "", "Agenda", "", "", List.of(), Optional.empty())
              .as(PackedPart.Kind.AGENDA)
              .usedAs(PackedPart.Use.MENTIONED));
    }
    List<PackReview> reviews = new ArrayList<>();
    List<PackedPart> passedOn = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    // A case that was listed later is still read, to keep its addresses out of the meeting's files.
    for (AgendaLine line : Stream.concat(lines.stream(), listedLater.stream()).toList()) {
      if (line instanceof AgendaLine.OfBusiness listed) {
        BusinessView.Item item = listed.item();
        passedOn(item).ifPresent(passedOn::add);
        fileParts(request, of.body(), item.item().papers(), item.title(), made)
            .forEach(part -> add.accept(part.under(line.id())));
      } else if (line instanceof AgendaLine.OfCase listed
          && seen.add(PackReview.item(listed.item().caseId(), listed.item().review()))) {
        Optional<PackReview> review = review(request, then, listed, made, meanings);
        review.ifPresent(reviews::add);
        review.ifPresent(found -> found.parts().forEach(add));
      }
    }
    new LateItemParts(request, view)
        .among(lines)
        .forEach(part -> add.accept(part.usedAs(PackedPart.Use.MENTIONED)));
    files(request, of, made).forEach(add);
    return new PackContent(
        request.caller(),
        Optional.empty(),
        Optional.of(view),
        Ids.ofBody(of.body()),
        then.bodyName() + ", " + view.status().startsAt().displayText(),
        List.copyOf(parts.values()),
        reviews,
        passedOn,
        Optional.of(PackMeeting.of(request, view, business, packed, lines, reviews, made)),
        List.copyOf(lines),
        Map.of(),
        meanings.version());
  }

  private static Optional<PackReview> review(
      RequestContext request,
      MeetingStatus meeting,
      AgendaLine.OfCase line,
      Instant made,
      DeclaredMeanings meanings) {
    ItemStanding item = line.item();
    List<String> steps =
        meeting.items().stream()
            .filter(
                other ->
                    other.caseId().equals(item.caseId()) && other.review().equals(item.review()))
            .map(ItemStanding::step)
            .distinct()
            .toList();
    return Optional.of(line.label())
        .filter(MeetingView.CaseLabel::opens)
        .flatMap(label -> request.open(label.reference()))
        .flatMap(
            opened -> {
              CaseView view = new CaseViewBuilder(request).ofCase(opened);
              return view.assessment()
                  .review(item.review())
                  .map(
                      status ->
                          new PackReview(
                              request, opened, view, status, made, meanings, Optional.of(steps)));
            });
  }

  /** What was passed on can be withdrawn or withheld later, which a stored PDF must follow. */
  private static Optional<PackedPart> passedOn(BusinessView.Item item) {
    List<Row> rows =
        item.content().stream()
            .map(
                part ->
                    Row.named(part.heading(), new Passage.Words(String.join("\n", part.lines()))))
            .toList();
    List<Passage> passages = List.of(new Passage.Labelled(rows));
    String key = PackedPart.PASSED_ON + URLEncoder.encode(item.item().id(), StandardCharsets.UTF_8);
    return rows.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new PackedPart(
                    key,
                    "",
                    item.title(),
                    item.title(),
                    "",
                    PackedPart.compiled(passages),
                    passages,
                    Optional.empty())
                .under(item.item().id()));
  }

  private static List<PackedPart> files(
      RequestContext request, PackTarget.OfMeeting of, Instant made) {
    MeetingFiles files = new MeetingFiles(request);
    return files
        .open(of.body(), of.meeting())
        .map(
            open -> fileParts(request, of.body(), files.entries(of.body(), of.meeting()), "", made))
        .orElse(List.of());
  }

  private static List<PackedPart> fileParts(
      RequestContext request, String body, List<JournalEntry> entries, String group, Instant made) {
    return filesInOrder(request, Ids.ofBody(body), entries).stream()
        .flatMap(file -> file.versionAt(made).stream())
        .filter(file -> file.state() == FileView.State.OPENS)
        .map(
            file ->
                new PackedPart(
                    "file/" + file.id(),
                    "",
                    group,
                    file.name(),
                    "Attached on " + LondonTime.format(LondonTime.dayOf(file.attached())),
                    "",
                    List.of(),
                    Optional.of(file)))
        .toList();
  }

  PackContent replacing(Map<String, String> sentences) {
    return new PackContent(
        caller, inCase, atMeeting, subject, title, parts, reviews, passedOn, meeting, agenda,
        sentences, meanings);
  }

  /** Whether a part belongs to a case that was put on the agenda after the pack was created. */
  boolean wasListedLater(PackedPart part) {
    return !part.caseId().isEmpty()
        && meeting
            .filter(held -> held.items().stream().noneMatch(item -> item.key().equals(part.item())))
            .isPresent();
  }

  /** Reads the cases now, so that the pack can be printed outside the transaction. */
  void load() {
    reviews.forEach(PackReview::load);
  }

  /** Names each agency whose return has not been received, with the case if there are several. */
  List<String> missingReturns() {
    List<String> missing = new ArrayList<>();
    for (PackReview review : reviews) {
      String which = reviews.size() > 1 ? " (" + review.reference() + ")" : "";
      review
          .summary()
          .ifPresent(
              summary -> summary.missingReturns().forEach(agency -> missing.add(agency + which)));
    }
    return missing;
  }
}
