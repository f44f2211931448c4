package org.candour.web.assurance.audit;

import java.util.Optional;
import org.candour.application.assurance.audit.AuditView;
import org.candour.application.cases.CaseView;
import org.candour.application.work.home.HomeService;
import org.candour.web.cases.CaseHeader;
import org.candour.web.common.Page;

/** The layout of an audit's pages. */
final class AuditLayout {
  private AuditLayout() {}

  /** An agency contact whose only request this is gets no menu. */
  static Page of(AuditView view, String title, HomeService homeService) {
    CaseView matter = view.caseView();
    Page layout = CaseHeader.subpage(matter, title);
    boolean isSoleRequest =
        layout.agencyContact()
            && homeService
                .soleRequest(matter.caller().user())
                .equals(Optional.of(matter.reference()));
    return isSoleRequest ? layout.withoutNavigation() : layout;
  }
}
