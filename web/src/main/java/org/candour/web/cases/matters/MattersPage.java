package org.candour.web.cases.matters;

import java.util.List;
import org.candour.application.cases.matters.MatterService;
import org.candour.application.common.request.Caller;
import org.candour.web.common.Urls;

/** View model of the list of registers. */
public record MattersPage(String base, List<Card> registers) {
  /** One register, with how much is in it. */
  public record Card(String name, String href, String count) {}

  static MattersPage of(Caller caller, List<MatterService.Summary> registers) {
    return new MattersPage(
        Urls.of("p", caller.user().partnership().value()),
        registers.stream()
            .map(
                register ->
                    new Card(
                        register.type().matter().orElseThrow().register(),
                        RegisterPage.url(caller, register.type().id()),
                        count(register)))
            .toList());
  }

  private static String count(MatterService.Summary register) {
    if (register.total() == 0) {
      return "Nothing recorded yet";
    }
    if (register.type().steps().isEmpty()) {
      return register.total() + " recorded";
    }
    long closed = register.total() - register.open();
    return register.open() + " open" + (closed == 0 ? "" : ", " + closed + " closed");
  }
}
