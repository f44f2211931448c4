package org.candour.web.people;

import java.util.List;
import org.candour.application.common.lists.ListRows;
import org.candour.application.common.request.Caller;
import org.candour.application.people.PeopleView;
import org.candour.web.cases.CaseAccessLogPage;
import org.candour.web.common.Link;
import org.candour.web.common.Pager;

/** View model of the access log for partnership data outside any case. */
public record PartnershipAccessLogPage(
    List<Link> tabs, List<CaseAccessLogPage.Row> rows, Pager pager) {
  static PartnershipAccessLogPage of(
      ListRows.Page<ListRows.AccessLogRow> page, PeopleView view, Caller caller) {
    return new PartnershipAccessLogPage(
        PeopleUrls.tabs(caller, view, PeopleUrls.ACCESS_LOG),
        CaseAccessLogPage.rows(page),
        Pager.of(page, PeopleUrls.people(caller) + PeopleUrls.ACCESS_LOG + "?page="));
  }
}
