package org.candour.web.assurance.scrutiny;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.assurance.scrutiny.ScrutinyWorkspace;
import org.candour.application.common.request.Caller;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.ScrutinyRules;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Link;
import org.candour.web.common.Page;
import org.candour.web.common.ScrutineerMenu;
import org.candour.web.common.Urls;

/** The URLs and layout of the scrutineer's pages. Those without a partnership cover all of them. */
public final class WorkspaceUrls {

  private WorkspaceUrls() {}

  /** Returns the layout of a page that covers every partnership. */
  static Page page(String section, String title) {
    List<Link> menu = ScrutineerMenu.links(section);
    return new Page(
        title,
        false,
        "",
        ScrutineerMenu.HOME,
        "",
        "",
        Optional.empty(),
        menu,
        List.of(),
        "",
        false,
        List.of());
  }

  /** Returns the layout of a page of one audit, or of a diary form, in its partnership. */
  static Page page(Caller caller, String title, Link... above) {
    List<Link> crumbs = new ArrayList<>();
    if (caller.scrutinises()) {
      crumbs.add(Link.to("Your scrutiny", ScrutineerMenu.HOME));
    }
    crumbs.addAll(List.of(above));
    return ScrutinyUrls.page(caller, title).withBreadcrumbs(crumbs.toArray(Link[]::new));
  }

  static String base(Caller caller) {
    return Urls.inPartnership(caller);
  }

  /** The business unit finds audits in their register, or under Business if there are several. */
  static String auditList(Caller caller) {
    if (caller.scrutinises()) {
      return ScrutineerMenu.AUDITS;
    }
    List<String> registers =
        caller.framework().matterTypes().stream()
            .filter(type -> ScrutinyRules.reportStep(type).isPresent())
            .map(ReviewType::id)
            .toList();
    return base(caller)
        + "/business"
        + (registers.size() == 1 ? Urls.of(registers.get(0)) + "?which=all" : "");
  }

  static String audits(Caller caller) {
    return base(caller) + ScrutineerMenu.AUDITS;
  }

  static String audit(Caller caller, String reference) {
    return audits(caller) + Urls.of(reference);
  }

  static String diary(Caller caller) {
    return base(caller) + ScrutineerMenu.DIARY;
  }

  static String task(ScrutinyWorkspace workspace, ScrutinyWorkspace.Task task) {
    Caller caller = workspace.caller();

    return switch (task.kind()) {
      case BEGIN_AUDIT -> ScrutineerMenu.AUDITS;
      case AUDIT ->
          workspace.audits().stream()
              .filter(audit -> audit.reference().equals(task.target()))
              .flatMap(audit -> JointAuditUrls.of(audit).stream())
              .findFirst()
              .map(Link::href)
              .orElseGet(() -> audit(caller, task.target()));
      case DIARY -> diary(caller);
      case DUTY -> base(caller) + Urls.of("duties", task.target());
      case CASE -> CaseHeader.url(caller, task.target());
    };
  }
}
