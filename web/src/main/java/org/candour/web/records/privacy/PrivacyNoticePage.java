package org.candour.web.records.privacy;

import java.util.List;
import org.candour.application.records.privacy.PrivacyNotice;
import org.candour.domain.journal.PrivacyDetail;

/**
 * View model of the privacy and cookie notice.
 *
 * @param partnership its name; empty in the general notice, which is about no partnership
 */
public record PrivacyNoticePage(
    String partnership,
    boolean incomplete,
    String controller,
    String officer,
    String lawfulBasis,
    String sharedWith,
    String fullNotice,
    List<RetentionRow> retention,
    List<CookieRow> cookies) {
  static final String TITLE = "Privacy and cookies";

  /** How long one kind of record is kept. */
  public record RetentionRow(String records, String period) {}

  static PrivacyNoticePage general(List<CookieRow> cookies) {
    return new PrivacyNoticePage("", false, "", "", "", "", "", List.of(), cookies);
  }

  static PrivacyNoticePage of(PrivacyNotice notice, List<CookieRow> cookies) {
    return new PrivacyNoticePage(
        notice.name(),
        !notice.isComplete(),
        notice.text(PrivacyDetail.CONTROLLER),
        notice.text(PrivacyDetail.OFFICER),
        notice.text(PrivacyDetail.LAWFUL_BASIS),
        notice.text(PrivacyDetail.SHARED_WITH),
        notice.text(PrivacyDetail.FULL_NOTICE),
        notice.retention().stream()
            .map(
                row ->
                    new RetentionRow(
                        row.records(), row.period().orElse("No time limit has been set")))
            .toList(),
        cookies);
  }
}
