package org.candour.web.work.business;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.work.business.GroupWork;
import org.candour.application.work.business.OpenBusiness;
import org.candour.application.work.business.OpenItem;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.LondonTime;
import org.candour.web.cases.CaseDates;
import org.candour.web.common.Link;
import org.candour.web.common.MenuSection;
import org.candour.web.common.Page;
import org.candour.web.common.Urls;

/**
 * View model of the Business page. A URL is empty if the reader cannot use it.
 *
 * @param others the groups that have no open work
 */
public record OpenBusinessPage(
    String summary, String add, List<GroupSection> groups, List<Link> others, String published) {
  private static final int MAX_ROWS = 5;

  static OpenBusinessPage of(OpenBusiness business) {
    String base = base(business.caller());
    List<GroupSection> groups =
        business.groups().stream()
            .map(work -> GroupSection.of(work, base, business.now(), MAX_ROWS))
            .toList();
    return new OpenBusinessPage(
        summary(business),
        business.canAdd() ? base + "/add-business" : "",
        groups.stream().filter(group -> !group.rows().isEmpty()).toList(),
        groups.stream()
            .filter(group -> group.rows().isEmpty())
            .map(group -> Link.to(group.name(), group.records()))
            .toList(),
        published(business));
  }

  static String base(Caller caller) {
    return Urls.inPartnership(caller);
  }

  static Page subpage(Caller caller, String title) {
    return Page.of(caller, MenuSection.BUSINESS, title)
        .withBreadcrumbs(Link.to("Business", base(caller) + "/business"));
  }

  private static String published(OpenBusiness business) {
    if (business.caller().canManageSettings()) {
      return base(business.caller()) + "/publications";
    }
    return business.hasPublicPage()
        ? Urls.of("public", business.caller().user().partnership().value())
        : "";
  }

  private static String summary(OpenBusiness business) {
    List<OpenItem> items =
        business.groups().stream().flatMap(work -> work.items().stream()).toList();
    if (items.isEmpty()) {
      return "There is no open business for you to see.";
    }
    String first =
        business.groups().stream()
            .flatMap(work -> decisions(work, LondonTime.dayOf(business.now())).stream())
            .findFirst()
            .orElseGet(() -> counted(items.size(), "item") + " open.");
    List<OpenItem> overdue = items.stream().filter(OpenItem::isOverdue).toList();
    String noun =
        overdue.stream().allMatch(item -> item.kind() == OpenItem.Kind.REPORT) ? "report" : "item";
    return overdue.isEmpty() ? first : first + " " + counted(overdue.size(), noun) + " overdue.";
  }

  private static Optional<String> decisions(GroupWork work, LocalDate today) {
    List<LocalDate> days =
        work.items().stream().flatMap(item -> item.decidedOn().stream()).sorted().toList();
    return days.stream()
        .findFirst()
        .map(
            day ->
                "The "
                    + work.group().name()
                    + " has "
                    + Plural.count(days.stream().filter(day::equals).count(), "item")
                    + " to decide on "
                    + CaseDates.inSentence(day, today)
                    + ".");
  }

  private static String counted(int count, String noun) {
    return Plural.choose(count, "One " + noun + " is", Plural.count(count, noun) + " are");
  }
}
