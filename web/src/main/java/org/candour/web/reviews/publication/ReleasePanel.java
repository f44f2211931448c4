package org.candour.web.reviews.publication;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.candour.application.cases.CaseView;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.publication.ReleaseRow;
import org.candour.application.reviews.publication.PublicationView;
import org.candour.application.reviews.publication.ReleaseSearch;
import org.candour.application.reviews.publication.ReleaseView;
import org.candour.domain.form.Option;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.rule.Reason;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.tenancy.PersonNames;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.documents.Gaps;
import org.candour.engine.progress.ReviewName;
import org.candour.engine.publication.PublicationChecklist;
import org.candour.engine.publication.ReleaseDraft;
import org.candour.engine.publication.ReleaseStatus;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Link;
import org.candour.web.common.ReasonView;
import org.candour.web.common.Urls;
import org.candour.web.common.form.FormView;
import org.candour.web.common.form.Question;
import org.candour.web.meetings.MeetingTaskLinks;
import org.candour.web.reviews.documents.DocumentUrls;

/**
 * View model of what one step publishes. Absent texts and URLs are empty.
 *
 * @param next the form to show: PREPARE, SUBMIT, CONFIRM, PUBLISH, OPEN or NONE
 * @param progress who has done what with the draft
 * @param ruledOut why nothing is to be published
 * @param published the edition that is public, if any
 */
public record ReleasePanel(
    String heading,
    Tag tag,
    String next,
    String action,
    String openHref,
    String pastHref,
    List<String> progress,
    List<String> familyViews,
    List<ReasonView> ruledOut,
    List<ChecklistLine> checklist,
    Draft draft,
    List<CorrectionGuide> guide,
    List<Published> published,
    List<String> editions,
    Form form,
    boolean forAgencies) {

  public record Tag(String text, String colour) {}

  /**
   * The next edition, and what checking it found.
   *
   * @param matchReason why the details that the search found can be published
   * @param originals the signed-off version, if the draft has a copy to compare with it
   */
  public record Draft(
      List<ReleaseArticle> preview,
      List<ReasonView> problems,
      List<ReleaseSearch> search,
      String matchReason,
      List<Link> originals) {}

  /** One line of the checklist. */
  public record ChecklistLine(
      String name, String detail, String href, String status, String colour, ReasonView rule) {}

  /**
   * The edition that is public.
   *
   * @param href its public address
   * @param staysUntil the earliest day for removing it
   */
  public record Published(
      ReleaseArticle article,
      String href,
      String staysUntil,
      boolean canManage,
      boolean canKeep,
      boolean kept) {}

  /**
   * What the panel's form offers.
   *
   * @param holds why publishing takes a reason
   */
  public record Form(
      long draft,
      List<Option> checkers,
      boolean reportsOnly,
      String owner,
      String lastAddress,
      List<Question> questions,
      List<String> holds) {}

  /**
   * Builds the panel.
   *
   * @param active whether the page is about this release, or about none in particular
   */
  static ReleasePanel of(PublicationView view, ReleaseView release, boolean active, FormView form) {
    CaseView caseView = view.caseView();
    ReleaseStatus status = release.status();

    String next = next(view, release);
    boolean unpublished = status.editions().isEmpty() && !release.isRuledOut();
    return new ReleasePanel(
        heading(view, release),
        tag(release),
        active || next.equals("NONE") || (next.equals("PREPARE") && status.live().isPresent())
            ? next
            : "OPEN",
        PublicationUrls.release(caseView, release),
        PublicationUrls.page(caseView, release),
        release.canReportAsPast()
            ? MeetingTaskLinks.manualUrl(
                CaseHeader.url(caseView), status.key().review(), status.key().step())
            : "",
        progress(caseView, release),
        caseView.familyViews(status.key().review()),
        release.isRuledOut() && status.editions().isEmpty() ? ruledOut(release) : List.of(),
        unpublished && release.step().state() != StepStatus.State.MET
            ? release.checklist().stream().map(item -> line(caseView, release, item)).toList()
            : List.of(),
        draft(view, release),
        release.canManage() ? CorrectionGuide.of(caseView, release) : List.of(),
        release
            .published()
            .filter(row -> !row.withdrawn())
            .map(row -> published(view, release, row))
            .stream()
            .toList(),
        editions(caseView, status),
        form(caseView, release, form),
        release.rules().toEveryAgency());
  }

  private static Draft draft(PublicationView view, ReleaseView release) {
    ReleaseStatus status = release.status();
    Optional<ReleaseArticle> preview =
        status
            .draft()
            .filter(draft -> !release.isRuledOut())
            .map(draft -> ReleaseArticle.preview(view, release, draft));
    String matchReason =
        status.submitted().map(sent -> sent.textOf(PublicationEvent.MATCH_REASON)).orElse("");
    return new Draft(
        preview.stream().toList(),
        ReasonView.of(release.problems()),
        release.search().stream().toList(),
        matchReason,
        originals(view.caseView(), release));
  }

  private static List<Link> originals(CaseView view, ReleaseView release) {
    return release
        .status()
        .draft()
        .map(ReleaseDraft::event)
        .filter(draft -> !draft.copies().isEmpty())
        .flatMap(draft -> CorrectionGuide.files(view, release).original(draft.answer()))
        .map(
            version -> Link.to("version " + version.number(), DocumentUrls.download(view, version)))
        .stream()
        .toList();
  }

  static String heading(PublicationView view, ReleaseView release) {
    return view.releases().stream().anyMatch(other -> !other.review().equals(release.review()))
        ? release.step().step().taskName() + ": " + ReviewName.of(release.review())
        : release.step().step().taskName();
  }

  static Tag tag(ReleaseView release) {
    ReleaseStatus status = release.status();
    if (status.draft().isEmpty() || release.isRuledOut()) {
      if (status.live().isPresent()) {
        return new Tag(release.rules().toEveryAgency() ? "Sent" : "Published", "green");
      }
      if (status.latest().isPresent()) {
        return new Tag("Withdrawn", "red");
      }
      if (release.step().state() == StepStatus.State.MET) {
        return release.review().withoutReport().contains(status.key().step())
            ? new Tag("Report missing", "red")
            : new Tag("Recorded as published", "yellow");
      }
      return new Tag(release.isRuledOut() ? "Not to be published" : "Not started", "grey");
    }
    if (release.canManage() && !release.problems().isEmpty()) {
      return new Tag("Needs changes", "yellow");
    }
    return switch (status.stage()) {
      case AWAITING_CONFIRMATION -> new Tag("Awaiting confirmation", "yellow");
      case CHANGES_REQUESTED -> new Tag("Changes requested", "yellow");
      case CONFIRMED -> new Tag("Confirmed", "blue");
      case PREPARED, NO_DRAFT -> new Tag("In progress", "blue");
    };
  }

  private static String next(PublicationView view, ReleaseView release) {
    if (!view.isOpenToChange(release)) {
      return "NONE";
    }
    if (view.canConfirm(release)) {
      return "CONFIRM";
    }
    if (!release.canManage()) {
      return "NONE";
    }
    if (release.search().isEmpty()) {
      return "PREPARE";
    }
    return release.isReadyToPublish() ? "PUBLISH" : "SUBMIT";
  }

  static List<String> progress(CaseView view, ReleaseView release) {
    ReleaseStatus status = release.status();
    List<String> lines = new ArrayList<>();
    status.draft().ifPresent(draft -> lines.add("Prepared " + by(view, draft.entry()) + "."));
    status
        .submitted()
        .ifPresent(
            sent -> lines.add("Sent to " + name(view, sent.checker()) + " for confirmation."));
    status
        .response()
        .ifPresent(
            entry ->
                lines.add(
                    status.stage() == ReleaseStatus.Stage.CONFIRMED
                        ? "Confirmed " + by(view, entry) + "."
                        : "Changes requested "
                            + by(view, entry)
                            + ": "
                            + entry.event().textOf(PublicationEvent.REASON)));
    if (release.hasNewMatches()) {
      lines.add(
          "The search now finds more details than it did then, so the publication must be confirmed again.");
    }
    if (status.editions().isEmpty() && release.step().state() == StepStatus.State.MET) {
      lines.add(Gaps.WITHOUT_RELEASE);
    }
    return lines;
  }

  private static List<String> editions(CaseView view, ReleaseStatus status) {
    List<String> lines = new ArrayList<>();
    for (ReleaseStatus.Edition edition : status.editions()) {
      String act = "Edition " + (lines.size() + 1) + " published ";
      lines.add((act + by(view, edition.entry()) + ". " + edition.content().editionNote()).strip());
    }
    if (status.withdrawal().isPresent()) {
      JournalEntry entry = status.withdrawal().get();
      var event = (PublicationEvent.ReleaseWithdrawn) entry.event();
      String act = event.urgent() ? "Withdrawn urgently " : "Withdrawn ";
      lines.add(act + by(view, entry) + ". " + event.textOf(PublicationEvent.REASON));
    }
    return lines;
  }

  private static String by(CaseView view, JournalEntry entry) {
    return "by "
        + name(view, entry.metadata().by().person())
        + " on "
        + LondonTime.format(entry.metadata().happened().day());
  }

  private static String name(CaseView view, PersonId person) {
    return PersonNames.nameOf(view.names(), person);
  }

  /**
   * Names the decisions that led away from publication, if the engine gives no reason of its own.
   */
  private static List<ReasonView> ruledOut(ReleaseView release) {
    if (!release.step().waitsFor().isEmpty()) {
      return ReasonView.of(release.step().waitsFor());
    }
    return release
        .step()
        .step()
        .guard()
        .prerequisites()
        .flatMap(after -> release.review().step(after.step()).stream())
        .filter(step -> step.state() == StepStatus.State.MET)
        .map(ReleasePanel::decision)
        .toList();
  }

  private static ReasonView decision(StepStatus step) {
    String outcome =
        step.outcomeLabel().filter(label -> !label.isEmpty()).map(": "::concat).orElse("");
    return ReasonView.of(
        Reason.of(step.step().rule(), step.inForce().step().name() + outcome + "."));
  }

  private static ChecklistLine line(
      CaseView view, ReleaseView release, PublicationChecklist.Item item) {
    boolean done = item.state() == PublicationChecklist.State.DONE;
    Tag tag =
        switch (item.state()) {
          case DONE ->
              item.step().flatMap(release.review()::step).filter(StepStatus::fellShort).isPresent()
                  ? new Tag("Closed", "grey")
                  : new Tag("Completed", "green");
          case MISSING -> new Tag("Needed first", "yellow");
          default -> new Tag("Also to do", "grey");
        };
    return new ChecklistLine(
        item.name(),
        item.detail(),
        item.step().filter(any -> !done).map(step -> url(view, release.review(), step)).orElse(""),
        tag.text(),
        tag.colour(),
        ReasonView.of(item.rule()));
  }

  /** A step that is to be recorded again has no task, so the link is to its form. */
  private static String url(CaseView view, ReviewStatus review, String step) {
    boolean again =
        review.step(step).filter(StepStatus::isDone).isPresent()
            && review.offers().stream()
                .anyMatch(
                    offer ->
                        offer.step().equals(step)
                            && offer.act() == Offer.Act.DO
                            && view.isTheirs(review.review(), offer));
    return again
        ? CaseHeader.stepsUrl(CaseHeader.url(view), review.review()) + Urls.of(step, "do")
        : CaseHeader.url(view) + "/steps";
  }

  private static Published published(PublicationView view, ReleaseView release, ReleaseRow row) {
    Caller caller = view.caseView().caller();
    ReleaseArticle article =
        ReleaseArticle.of(caller.user().partnership(), row, view.themes(), file -> false);
    if (release.status().live().filter(ReleaseStatus.Edition::isPublic).isEmpty()) {
      return new Published(
          article.withoutLinks(),
          Urls.inPartnership(caller, "learning", "shared", row.id()),
          "",
          release.canManage(),
          false,
          false);
    }
    return new Published(
        view.publicPage() ? article : article.withoutLinks(),
        view.publicPage()
            ? PublicationUrls.publicRelease(caller.user().partnership(), row.id())
            : "",
        release.earliestRemoval().map(LondonTime::format).orElse(""),
        release.canManage(),
        view.canKeep(release),
        release.status().kept());
  }

  private static Form form(CaseView view, ReleaseView release, FormView form) {
    List<Option> checkers =
        release.checkers().stream()
            .map(
                person ->
                    new Option(person.value(), view.caller().label(person, name(view, person))))
            .sorted(Comparator.comparing(Option::label))
            .toList();
    return new Form(
        release.status().draft().map(ReleaseDraft::number).orElse(0L),
        checkers,
        release.canOnlyReport(),
        release.step().step().owner().displayText(),
        release.status().latest().map(ReleaseStatus.Edition::address).orElse(""),
        Question.all(release.questions(view.assessment().facts()), form),
        release.holds());
  }
}
