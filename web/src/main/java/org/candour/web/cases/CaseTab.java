package org.candour.web.cases;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.candour.application.assurance.learning.CaseLearning;
import org.candour.application.cases.CaseView;
import org.candour.application.common.request.PrimaryRole;
import org.candour.application.reviews.commission.CommissionView;
import org.candour.application.reviews.publication.PublicationView;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.ScrutinyEvent;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.contacts.Contacts;
import org.candour.web.common.Link;

/** The tabs of a case, in order. A tab is omitted for a reader who cannot use it. */
enum CaseTab {
  OVERVIEW("Overview", "", view -> true, "/steps", "/timeline", "/known"),

  WORKSPACE("Your review", "/reviewer", view -> isReviewer(view) && CommissionView.appliesTo(view)),
  AUDIT(
      "Audit",
      "/audit",
      view -> view.assessment().matter().flatMap(matter -> matter.type().audit()).isPresent()),
  RETURNS("Returns", "/returns", view -> !view.isLimited()),

  FAMILY("Family and chronology", "/family", view -> !view.isLimited(), "/contacts"),
  CONTACTS("Family contact", "/contacts", CaseTab::leadsContactOnly),

  MEETINGS("Meetings", "/meetings", view -> !view.isLimited()),

  REPORT("Report", "/report", CaseTab::hasDocuments),
  REVIEWER(
      "Reviewer and costs",
      "/reviewer",
      view -> !isReviewer(view) && CommissionView.appliesTo(view)),
  DOCUMENTS("Documents", "/documents", view -> true, "/files", "/papers", "/letters"),

  ACTIONS("Actions", "/actions", view -> true),

  LEARNING("Learning", "/learning", CaseLearning::isAvailable),
  PUBLICATION("Publication", "/publication", PublicationView::isAvailable),
  NOTES("Notes", "/notes", view -> true),

  HISTORY("History", "/history", view -> true, "/readings"),

  SCRUTINY("Scrutiny", "/scrutiny", CaseTab::isScrutinised),

  MANAGE("Manage case", "/manage", view -> !view.isLimited());

  private final String label;
  private final String path;

  @SuppressWarnings("ImmutableEnumChecker") // stateless lambdas
  private final Predicate<CaseView> visible;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
  private final List<String> subpages;

  CaseTab(String label, String path, Predicate<CaseView> visible, String... subpages) {
    this.label = label;
    this.path = path;
    this.visible = visible;
    this.subpages = List.of(subpages);
  }

  /**
   * Returns the tabs that the reader can use.
   *
   * @param page the path of the current page below the case's URL
   */
  static List<Link> links(CaseView view, String base, String page) {
    return Arrays.stream(values())
        .filter(
            tab ->
                tab.visible.test(view)
                    && view.assessment().matter().map(tab::isUsedBy).orElse(true))
        .map(
            tab ->
                new Link(
                    tab == MANAGE && view.assessment().matter().isPresent() ? "Manage" : tab.label,
                    base + tab.path,
                    tab.path.equals(page) || tab.subpages.contains(page)))
        .toList();
  }

  /**
   * Whether the reader can see a version of a document, or a step that has begun and requires one.
   */
  private static boolean hasDocuments(CaseView view) {
    return view.history().stream()
            .anyMatch(
                entry ->
                    entry.event() instanceof FileEvent.FileAttached file
                        && file.document().isPresent())
        || view.assessment().reviews().stream()
            .flatMap(review -> review.steps().stream())
            .filter(
                step ->
                    step.state() == StepStatus.State.OPEN || step.state() == StepStatus.State.MET)
            .flatMap(step -> step.step().questions().stream())
            .anyMatch(question -> question.isUpload() && question.rule().isPresent());
  }

  private boolean isUsedBy(ReviewStatus matter) {
    List<Step> steps = matter.type().steps();
    return switch (this) {
      case FAMILY -> false;
      case RETURNS -> steps.stream().anyMatch(step -> step.owner() instanceof Owner.ByAgency);
      case MEETINGS ->
          steps.stream()
              .anyMatch(
                  step -> step instanceof Step.Decision && step.owner() instanceof Owner.OfBody);
      default -> true;
    };
  }

  private static boolean isScrutinised(CaseView view) {
    return !view.isLimited()
        && (view.caller().scrutineer()
            || view.history().stream().anyMatch(entry -> entry.event() instanceof ScrutinyEvent));
  }

  private static boolean isReviewer(CaseView view) {
    return view.caller().role() == PrimaryRole.REVIEWER;
  }

  /** A lead contact who does not read the case in full has no Family tab to find their page on. */
  private static boolean leadsContactOnly(CaseView view) {
    return view.isLimited()
        && Contacts.lead(view.history()).equals(Optional.of(view.caller().user().person()));
  }
}
