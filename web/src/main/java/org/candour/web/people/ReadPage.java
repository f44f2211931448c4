package org.candour.web.people;

import java.util.List;
import org.candour.casework.people.PeopleView;
import org.candour.casework.request.Caller;
import org.candour.casework.request.Lists;
import org.candour.web.cases.ReadingsPage;
import org.candour.web.shared.Link;
import org.candour.web.shared.Pager;

/** View model of the access log for partnership data outside any case. */
public record ReadPage(List<Link> tabs, List<ReadingsPage.Row> rows, Pager pager) {
  static ReadPage of(Lists.Page<Lists.ReadingRow> page, PeopleView view, Caller caller) {
    return new ReadPage(
        PeopleAddress.tabs(caller, view, PeopleAddress.READ),
        ReadingsPage.rows(page),
        Pager.of(page, PeopleAddress.people(caller) + PeopleAddress.READ + "?page="));
  }
}
