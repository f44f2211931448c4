package org.candour.application.meetings.packs;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.CaseViewBuilder;
import org.candour.application.cases.family.Genogram;
import org.candour.application.cases.files.AttachmentService;
import org.candour.application.cases.files.FileView;
import org.candour.application.common.request.Caller;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.Ids;
import org.candour.application.meetings.MeetingFiles;
import org.candour.application.meetings.MeetingView;
import org.candour.application.meetings.MeetingViewLoader;
import org.candour.application.meetings.business.BusinessPassages;
import org.candour.application.meetings.business.BusinessView;
import org.candour.application.meetings.business.BusinessViewBuilder;
import org.candour.document.write.pdf.FrontSection;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.body.AgendaItem;
import org.candour.domain.journal.BusinessEvent.ItemChanged;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.LazyList;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.meetings.MeetingStatus.ItemStanding;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.protections.RestrictedWords;
import org.candour.proof.ByteString;

/**
 * Everything a user may read today of a meeting or review, as it was known at an instant.
 *
 * @param subject the subject id of the case or body
 * @param title the pack's title
 * @param about the details shown on the cover of a pack that has no front sheet
 */
record PackContent(
    Caller caller,
    Optional<CaseView> inCase,
    Optional<MeetingView> atMeeting,
    String subject,
    String title,
    List<Passage> about,
    List<PackedPart> parts,
    FrontSheet frontSheet) {
  static final String AGENDA = "agenda";

  /** One review in the pack. */
  record Review(List<PackedPart> parts, Supplier<Optional<CaseFrontSheet>> frontSheet) {}

  /** Assembles the content, or returns empty if the caller has no access. */
  static Optional<PackContent> of(RequestContext request, PackTarget target, Instant made) {
    return target instanceof PackTarget.OfMeeting ofMeeting
        ? new MeetingViewLoader(request)
            .of(ofMeeting.body(), ofMeeting.meeting())
            .map(view -> ofMeeting(request, ofMeeting, view, made))
        : request
            .open(((PackTarget.OfReview) target).reference())
            .flatMap(
                opened -> ofReview(request, opened, ((PackTarget.OfReview) target).review(), made));
  }

  /** Returns the subject id under which the packs are stored, or empty if there is no such case. */
  static Optional<String> subject(RequestContext request, PackTarget target) {
    return target instanceof PackTarget.OfMeeting ofMeeting
        ? Optional.of(Ids.ofBody(ofMeeting.body()))
        : request.data().caseOf(((PackTarget.OfReview) target).reference()).map(CaseRow::id);
  }

  private static Optional<PackContent> ofReview(
      RequestContext request, RequestContext.OpenedCase opened, String review, Instant made) {
    CaseView view = new CaseViewBuilder(request).ofCase(opened);
    return view.assessment().reviews().stream()
        .filter(reviewStatus -> reviewStatus.review().equals(review) && view.reads(review))
        .findFirst()
        .map(
            reviewStatus -> {
              // The page of a pack that is still being made shows none of them.
              List<PackedPart> parts =
                  new LazyList<>(() -> parts(request, opened, view, reviewStatus, "", made));
              Review only = review(request, opened, review, Optional.empty(), parts, made);
              return new PackContent(
                  request.caller(),
                  Optional.of(view),
                  Optional.empty(),
                  view.id(),
                  reviewStatus.type().name() + ": " + named(view.title(), view.reference()),
                  about(view, reviewStatus),
                  parts,
                  new FrontSheet(Optional.empty(), List.of(only)));
            });
  }

  private static Review review(
      RequestContext request,
      RequestContext.OpenedCase opened,
      String review,
      Optional<String> decision,
      List<PackedPart> parts,
      Instant made) {
    return new Review(
        parts,
        () -> {
          List<PackedPart> inFull = parts.stream().filter(PackedPart::isQuotable).toList();
          CaseView then = new CaseViewBuilder(request).ofCase(opened, Optional.of(made));
          RestrictedWords unsafe = unsafeAddresses(opened, then);
          return then.assessment()
              .review(review)
              .filter(status -> then.reads(review) && then.assessment().matter().isEmpty())
              .map(status -> new CaseFrontSheet(then, status, made, decision, inFull, unsafe));
        });
  }

  /** A limited reader must not learn that an address that they typed is the unsafe one. */
  private static RestrictedWords unsafeAddresses(RequestContext.OpenedCase opened, CaseView view) {
    List<JournalEntry> journal = view.isLimited() ? view.history() : opened.journal().entries();
    return RestrictedContent.in(journal).words().onlyAddresses();
  }

  private static String named(String title, String reference) {
    return title.contains(reference) ? title : title + ", " + reference;
  }

  private static List<Passage> about(CaseView view, ReviewStatus review) {
    List<Passage> about = new ArrayList<>();
    about.add(new Passage.Answer("Case", view.reference()));
    about.add(new Passage.Answer("Referral received", review.opened().displayText()));
    view.meetings().stream()
        .filter(meeting -> meeting.review().equals(review.review()))
        .map(meeting -> meeting.bodyName() + ", " + meeting.startsAt().displayText())
        .distinct()
        .forEach(meeting -> about.add(new Passage.Answer("Meeting", meeting)));
    return about;
  }

  private static List<PackedPart> parts(
      RequestContext request,
      RequestContext.OpenedCase opened,
      CaseView view,
      ReviewStatus review,
      String heading,
      Instant made) {
    if (!view.toDeclare().isEmpty()) {
      return List.of();
    }
    Optional<Genogram> genogram =
        view.reads(review.review()) && view.family().members().size() > 1
            ? Genogram.of(new CaseViewBuilder(request).ofCase(opened, Optional.of(made)))
            : Optional.empty();
    // The pack's pages have no room for the labels of a later restriction.
    CaseView packed = view.without(RestrictedContent.in(view.history()).since(made));
    RestrictedWords unsafe = unsafeAddresses(opened, view);
    return new ReviewPartsBuilder(PackReviewSnapshot.of(packed, review, heading, made, unsafe))
        .all(genogram, filesInOrder(request, view.id(), packed.history()));
  }

  /** Returns the files in the order attached, so that page 1 of a scan precedes page 2. */
  private static List<FileView> filesInOrder(
      RequestContext request, String subject, List<JournalEntry> journal) {
    return AttachmentService.files(request, subject, journal).stream()
        .sorted(Comparator.comparingLong(FileView::sequence))
        .toList();
  }

  private static PackContent ofMeeting(
      RequestContext request, PackTarget.OfMeeting of, MeetingView view, Instant made) {
    List<PackedPart> parts = new ArrayList<>();
    Optional<BusinessView> business = new BusinessViewBuilder(request).of(of.body(), of.meeting());
    agenda(view, business).ifPresent(parts::add);
    parts.addAll(new LateItemParts(request, view, business).all());
    business.stream()
        .flatMap(found -> found.agenda().stream())
        .forEach(
            item ->
                parts.addAll(
                    fileParts(request, of.body(), item.item().papers(), item.title(), made)));
    parts.addAll(files(request, of, made));
    List<Review> reviews = new ArrayList<>();
    Set<String> seen = new LinkedHashSet<>();
    for (ItemStanding item : view.status().items()) {
      if (seen.add(item.caseId() + "/" + item.review())) {
        item(request, view, item, made).ifPresent(reviews::add);
      }
    }
    reviews.forEach(review -> parts.addAll(review.parts()));
    FrontSheet.Meeting meeting =
        new FrontSheet.Meeting(
            view, new MeetingViewLoader(request).statusAt(view, made).orElse(view.status()));
    return new PackContent(
        request.caller(),
        Optional.empty(),
        Optional.of(view),
        Ids.ofBody(of.body()),
        view.status().bodyName() + ", " + view.status().startsAt().displayText(),
        List.of(),
        parts,
        new FrontSheet(Optional.of(meeting), reviews));
  }

  private static Optional<Review> item(
      RequestContext request, MeetingView meeting, ItemStanding item, Instant made) {
    Optional<MeetingView.CaseLabel> label =
        meeting.label(item).filter(MeetingView.CaseLabel::opens);
    Optional<String> decision = label.map(MeetingView.CaseLabel::stepName);
    return label
        .flatMap(found -> request.open(found.reference()))
        .flatMap(
            opened -> {
              CaseView view = new CaseViewBuilder(request).ofCase(opened);
              String heading = named(view.title(), view.reference());
              return view.assessment()
                  .review(item.review())
                  .map(review -> parts(request, opened, view, review, heading, made))
                  .map(parts -> review(request, opened, item.review(), decision, parts, made));
            });
  }

  /** Builds the agenda: the framework's items, then the cases. */
  private static Optional<PackedPart> agenda(MeetingView view, Optional<BusinessView> business) {
    List<Passage> passages = new ArrayList<>();
    List<String> own = view.agenda().stream().map(AgendaItem::displayText).toList();
    if (business.isPresent()) {
      new BusinessPassages(business.get()).agenda().ifPresent(passages::add);
    } else if (!own.isEmpty()) {
      passages.add(new Passage.Answer("Standing items", String.join("\n", own)));
    }
    Map<String, String> decisions = new LinkedHashMap<>();
    view.status().items().stream()
        .flatMap(item -> view.label(item).stream())
        .forEach(
            label ->
                decisions.merge(
                    named(label.title(), label.reference()),
                    label.stepName(),
                    (first, next) -> first + "\n" + next));
    List<List<String>> cases =
        decisions.entrySet().stream().map(row -> List.of(row.getKey(), row.getValue())).toList();
    if (!cases.isEmpty()) {
      passages.add(new Passage.Table("Cases", List.of("Case", "Decision required"), cases));
    }
    business.ifPresent(found -> passages.addAll(new BusinessPassages(found).content()));
    String items =
        Stream.concat(
                view.status().items().stream().map(ItemStanding::item),
                business.stream()
                    .flatMap(found -> found.agenda().stream())
                    .map(PackContent::version))
            .collect(Collectors.joining(","));
    return passages.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new PackedPart(
                AGENDA, "", "", "Agenda", "", items, passages, Optional.<FileView>empty()));
  }

  /** What was passed on can be withdrawn or withheld later, which a stored PDF must follow. */
  private static String version(BusinessView.Item item) {
    return item.item().id()
        + "@"
        + item.item().events(ItemChanged.class).size()
        + (item.content().isEmpty() ? "" : item.content().toString());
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
        .filter(file -> file.state() == FileView.State.OPENS && !file.attached().isAfter(made))
        .map(
            file ->
                new PackedPart(
                    "file/" + file.id(),
                    "",
                    group,
                    file.name(),
                    "Attached " + LondonTime.format(file.attached()),
                    "",
                    List.of(),
                    Optional.of(file)))
        .toList();
  }

  Map<String, PackedPart> byKey() {
    return parts.stream()
        .collect(
            Collectors.toMap(
                PackedPart::key, Function.identity(), (packedPart, same) -> packedPart));
  }

  /**
   * Returns an audience key, shared by exactly those users who may read the same content of the
   * pack.
   */
  String audienceKey(PackLayout layout) {
    Map<String, PackedPart> visibleParts = byKey();
    List<FrontSection> front = frontSheet.sections(layout);
    return ByteString.utf8(
            layout.slots().stream()
                .map(PackLayout.Slot::key)
                .map(
                    key ->
                        key
                            + Optional.ofNullable(visibleParts.get(key))
                                .map(part -> "=" + part.variant())
                                .orElse("-"))
                .collect(Collectors.joining("\n", "", front.isEmpty() ? "" : front.toString())))
        .sha256()
        .hex();
  }
}
