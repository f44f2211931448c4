package org.candour.web.retention;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.casework.erasure.ErasureScope;
import org.candour.casework.request.Caller;
import org.candour.casework.retention.RecordOf;
import org.candour.casework.retention.RetentionView;
import org.candour.time.Civil;
import org.candour.web.erasure.StoredDataForm;
import org.candour.web.shared.Addresses;
import org.candour.web.shared.ReasonView;

/**
 * View model of the records past their retention period and those on hold.
 *
 * @param set whether the policy sets any retention period
 */
public record RetentionListPage(
    boolean set, List<Kept> past, boolean more, List<Kept> held, String storedData) {
  static final String TITLE = "Records past their time";

  /**
   * One record. Values that do not apply are empty.
   *
   * @param home the URL of the case, meeting or person
   * @param href the URL for placing a hold or erasing it
   */
  public record Kept(
      String title,
      String home,
      String href,
      String until,
      String counted,
      ReasonView rule,
      String held,
      String erased) {

    static Kept of(RetentionView.Row row, Caller caller) {
      String p = caller.who().partnership().value();
      if (row.of() instanceof RecordOf.Person it) {
        String people = Addresses.of("p", p, "people");
        String who = "?who=" + Addresses.encoded(it.subject());
        return of(row, people + "/person" + who, people + "/retention" + who);
      }
      String home =
          row.of() instanceof RecordOf.Meeting it
              ? Addresses.of("p", p, "meetings", it.body(), it.meeting())
              : Addresses.of("p", p, "cases", row.of().subject());
      return of(row, home, home + "/retention");
    }

    private static Kept of(RetentionView.Row row, String home, String href) {
      return new Kept(
          row.title(),
          home,
          href,
          words(row.until()),
          row.counted(),
          row.rule().map(ReasonView::of).orElse(new ReasonView("", "", "", "", "")),
          words(row.held()),
          words(row.erased()));
    }

    private static String words(Optional<LocalDate> day) {
      return day.map(Civil::words).orElse("");
    }
  }

  static String address(Caller caller) {
    return Addresses.of("p", caller.who().partnership().value(), "retention");
  }

  static RetentionListPage of(RetentionView.Listed all, Caller caller) {
    return new RetentionListPage(
        all.set(),
        all.past().stream().map(row -> Kept.of(row, caller)).toList(),
        all.more(),
        all.held().stream().map(row -> Kept.of(row, caller)).toList(),
        StoredDataForm.url(caller, new ErasureScope.Partnership()));
  }
}
