package org.candour.web.cases;

import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.matters.MatterView;
import org.candour.application.common.request.Caller;
import org.candour.application.work.home.HomeService;
import org.candour.domain.criteria.CaseSubject;
import org.candour.domain.journal.ScrutinyAuditEvent.ScrutinyReportSubmitted;
import org.candour.domain.pathway.PeriodReportTemplate;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.PageResponses;
import org.candour.web.common.Urls;
import org.candour.web.common.challenges.ChallengeList;

/**
 * The header shown on every page of a case.
 *
 * @param closed the notice that the case was closed; its strings are empty otherwise
 * @param erased the date on which the case was erased at the end of its retention period; empty if
 *     it was not
 * @param setAside the URL where the business unit closes it; empty if unavailable
 * @param protections the URL of the protections; empty unless the business unit reads text that
 *     others cannot
 * @param guidance the policy's guidance for the work on this page
 * @param pause the warning that the family must not be approached, for the pages that show it
 */
public record CaseHeader(
    String reference,
    String title,
    CaseIdentity identity,
    String base,
    CaseNavigation navigation,
    ClosureNotice closed,
    String erased,
    String setAside,
    String protections,
    List<String> guidance,
    ChallengeList challenges,
    List<ContactPauseWarning> pause) {

  /**
   * Builds the header of a page.
   *
   * @param activeTab the page's path below the case's URL, which selects its {@link CaseTab}
   */
  public static CaseHeader of(CaseView view, String activeTab) {
    Caller caller = view.caller();
    String base = url(caller, view.reference());
    return new CaseHeader(
        view.reference(),
        view.title(),
        CaseIdentity.of(view),
        base,
        CaseNavigation.of(view, activeTab),
        ClosureNotice.of(view, base),
        view.erased().map(LondonTime::format).orElse(""),
        view.canSetAsideNow() ? base + "/set-aside" : "",
        ProtectionLinks.ofCase(view),
        StepGuidance.onTab(view, activeTab),
        ChallengeList.of(view),
        ContactPauseWarning.of(view));
  }

  /** Returns a copy that links to the duplicated case, if the user has access to it. */
  public CaseHeader withDuplicateLink(Predicate<String> canOpen) {
    if (closed.instead().isEmpty() || !canOpen.test(closed.instead())) {
      return this;
    }
    String href = base.substring(0, base.lastIndexOf('/')) + Urls.of(closed.instead());
    ClosureNotice linked = closed.linkedTo(href);
    return new CaseHeader(
        reference,
        title,
        identity,
        base,
        navigation,
        linked,
        erased,
        setAside,
        protections,
        guidance,
        challenges,
        pause);
  }

  /** Returns a copy for a page below a tab, where the tab's guidance would be out of place. */
  public CaseHeader withoutGuidance() {
    return new CaseHeader(
        reference,
        title,
        identity,
        base,
        navigation,
        closed,
        erased,
        setAside,
        protections,
        List.of(),
        challenges,
        pause);
  }

  /** Returns the case's display name, with its reference and the subject's initials. */
  public static String name(CaseView view) {
    Optional<MatterView> matter = MatterView.of(view);
    if (matter.isPresent()) {
      return matter.get().title() + ", " + view.reference();
    }
    String initials = CaseSubject.of(view.assessment().facts()).initials();
    return (view.title().contains(view.reference())
            ? view.title()
            : view.title() + ", " + view.reference())
        + (initials.isEmpty() ? "" : " (" + initials + ")");
  }

  /** Redirects a user who must make declarations before seeing the case. */
  public static Response redirectToDeclarations(CaseView view) {
    return PageResponses.redirectTo(url(view) + "/declare");
  }

  /** Returns the URL of a case. */
  public static String url(Caller caller, String reference) {
    return Urls.inPartnership(caller, "cases", reference);
  }

  public static String url(CaseView view) {
    return url(view.caller(), view.reference());
  }

  /**
   * Returns the URL, below the case's, of a review's steps, or of the case's own duties if no
   * review is named.
   */
  public static String stepsUrl(String base, String review) {
    return base
        + (review.equals(ReviewType.OF_CASE)
            ? Urls.of("duties")
            : Urls.of("reviews", review, "steps"));
  }

  /** Returns the layout of a case page, with the case list as its parent. */
  public static Page page(Caller caller, String title) {
    return Page.of(caller, MenuSection.CASES, title).withBreadcrumbs(list(caller));
  }

  /** Returns the layout of a subpage of a case. */
  public static Page subpage(CaseView view, String title) {
    Caller caller = view.caller();
    if (view.assessment().matter().isEmpty()) {
      return subpage(caller, view.reference(), view.title(), title);
    }
    Link business = Link.to("Business", Urls.inPartnership(caller, "business"));
    return Page.of(caller, MenuSection.BUSINESS, title)
        .withBreadcrumbs(business, Link.to(view.title(), url(caller, view.reference())));
  }

  /** Returns the layout of a subpage when only the case's reference and title are available. */
  public static Page subpage(Caller caller, String reference, String caseTitle, String title) {
    return Page.of(caller, MenuSection.CASES, title)
        .withBreadcrumbs(list(caller), Link.to(caseTitle, url(caller, reference)));
  }

  private static Link list(Caller caller) {
    return Link.to("Cases", Urls.inPartnership(caller, "cases"));
  }

  /** Returns the URL of the report on a period that a matter produces; empty if it has none. */
  public static String periodReportUrl(Caller caller, MatterView matter) {
    return PeriodReportTemplate.of(matter.type()).isPresent()
        ? Urls.inPartnership(caller, "reports") + "?reference=" + Urls.encode(matter.reference())
        : "";
  }

  /** Returns the URL of a scrutineer's submitted report; empty if the user has none to read. */
  public static String scrutinyReportUrl(CaseView view) {
    boolean readable =
        view.assessment().matter().filter(matter -> view.reads(matter.review())).isPresent()
            && view.history().stream()
                .anyMatch(entry -> entry.event() instanceof ScrutinyReportSubmitted);
    String partnership = view.caller().user().partnership().value();
    return readable
        ? Urls.of("p", partnership, "scrutiny", "audits", view.reference(), "report")
        : "";
  }

  /** Removes the menu from the layout for an agency contact whose only request this case is. */
  public static Page forSoleRequest(Page layout, CaseView view, HomeService homeService) {
    boolean isSoleRequest =
        layout.agencyContact()
            && homeService.soleRequest(view.caller().user()).equals(Optional.of(view.reference()));
    return isSoleRequest ? layout.withoutNavigation() : layout;
  }
}
