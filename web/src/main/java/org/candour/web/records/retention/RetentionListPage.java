package org.candour.web.records.retention;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.request.Caller;
import org.candour.application.records.erasure.ErasureScope;
import org.candour.application.records.retention.RetainedRecordId;
import org.candour.application.records.retention.RetentionView;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.ReasonView;
import org.candour.web.common.Urls;
import org.candour.web.records.erasure.StoredDataForm;
import org.candour.web.reporting.history.HistoryListPage;

/**
 * View model of the records past their retention period and those on hold.
 *
 * @param hasRetentionPeriods whether the policy sets any retention period
 * @param pastReviews how many imported reviews are due for disposal
 */
public record RetentionListPage(
    boolean hasRetentionPeriods,
    List<RecordRow> dueForDisposal,
    boolean more,
    List<RecordRow> onHold,
    String storedData,
    long pastReviews,
    String history,
    String referrals) {
  static final String TITLE = "Retention and legal holds";

  /**
   * One record. Values that do not apply are empty.
   *
   * @param recordUrl the URL of the case, meeting or person
   * @param href the URL for placing a hold or erasing it
   */
  public record RecordRow(
      String title,
      String recordUrl,
      String href,
      String until,
      String explanation,
      ReasonView rule,
      String heldSince) {

    static RecordRow of(RetentionView.Row row, Caller caller) {
      String partnership = caller.user().partnership().value();
      if (row.of() instanceof RetainedRecordId.Person person) {
        String people = Urls.of("p", partnership, "people");
        String query = "?who=" + Urls.encode(person.subject());
        return of(row, people + "/person" + query, people + "/retention" + query);
      }
      if (row.of() instanceof RetainedRecordId.Referral referral) {
        String page = Urls.of("p", partnership, "referrals", referral.subject());
        return of(row, page, page + "#retention");
      }
      String home =
          row.of() instanceof RetainedRecordId.Meeting meeting
              ? Urls.of("p", partnership, "meetings", meeting.body(), meeting.meeting())
              : Urls.of("p", partnership, "cases", row.of().subject());
      return of(row, home, home + "/retention");
    }

    private static RecordRow of(RetentionView.Row row, String home, String href) {
      return new RecordRow(
          row.title(),
          home,
          href,
          displayText(row.until()),
          row.counted(),
          row.rule().map(ReasonView::of).orElse(new ReasonView("", "", "", "", "")),
          displayText(row.held()));
    }

    private static String displayText(Optional<LocalDate> day) {
      return day.map(LondonTime::format).orElse("");
    }
  }

  static String url(Caller caller) {
    return Urls.inPartnership(caller, "retention");
  }

  static RetentionListPage of(RetentionView.Listed all, long pastReviews, Caller caller) {

    return new RetentionListPage(
        all.set(),
        all.past().stream().map(row -> RecordRow.of(row, caller)).toList(),
        all.more(),
        all.held().stream().map(row -> RecordRow.of(row, caller)).toList(),
        StoredDataForm.url(caller, new ErasureScope.Partnership()),
        pastReviews,
        HistoryListPage.url(caller),
        Urls.inPartnership(caller, "referrals"));
  }
}
