package org.candour.web.cases.matters;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.candour.application.cases.matters.MatterService;
import org.candour.application.common.request.Caller;
import org.candour.web.common.Link;
import org.candour.web.common.OptionCard;
import org.candour.web.common.ScrutineerMenu;
import org.candour.web.common.Urls;

/**
 * View model of the Business page.
 *
 * @param registers those that hold something
 * @param toAdd the forms that start something, in any register or as an audit or course
 * @param elsewhere the partnership's other business
 */
public record MattersPage(List<OptionCard> registers, List<Link> toAdd, List<Link> elsewhere) {
  static MattersPage of(Caller caller, List<MatterService.Summary> registers) {
    String base = Urls.of("p", caller.user().partnership().value());
    return new MattersPage(
        registers.stream()
            .filter(register -> register.total() > 0)
            .map(
                register ->
                    new OptionCard(
                        register.type().matter().orElseThrow().register(),
                        count(register),
                        RegisterPage.url(caller, register.type().id())))
            .toList(),
        toAdd(caller, registers, base),
        elsewhere(caller, base));
  }

  private static List<Link> toAdd(
      Caller caller, List<MatterService.Summary> registers, String base) {
    Stream<Link> matters =
        registers.stream()
            .filter(MatterService.Summary::mayOpen)
            .map(MatterService.Summary::type)
            .map(type -> Link.to(type.name(), RegisterPage.url(caller, type.id()) + "/open"));
    Stream<Link> cases =
        caller.framework().assuranceTypes().stream()
            .filter(type -> !caller.closed())
            .map(type -> Link.to(type.name(), base + Urls.of("refer", type.id())));
    return Stream.concat(matters, cases).sorted(Comparator.comparing(Link::text)).toList();
  }

  private static List<Link> elsewhere(Caller caller, String base) {
    List<Link> links = new ArrayList<>();
    links.add(Link.to("Annual and highlight reports", base + "/reports"));
    links.add(Link.to("Recurring tasks", base + "/duties"));
    if (caller.canSeeAccessLog()) {
      links.add(Link.to("Scrutiny", base + "/scrutiny"));
    }
    if (caller.scrutinises()) {
      links.add(Link.to("Your audits of decisions", ScrutineerMenu.HOME));
    }
    if (caller.canManageSettings()) {
      links.add(Link.to("Publications", base + "/publications"));
    }
    links.add(Link.to("Partnership overview", base + "/overview"));
    return links;
  }

  private static String count(MatterService.Summary register) {
    if (register.type().steps().isEmpty()) {
      return register.total() + " recorded";
    }
    long closed = register.total() - register.open();
    return register.open() + " open" + (closed == 0 ? "" : ", " + closed + " closed");
  }
}
