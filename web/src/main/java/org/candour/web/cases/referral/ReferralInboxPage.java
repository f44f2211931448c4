package org.candour.web.cases.referral;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.application.cases.referral.ReferralInbox;
import org.candour.application.common.request.Caller;
import org.candour.application.common.store.referral.PublicReferralRow;
import org.candour.application.records.privacy.PrivacyNotice;
import org.candour.domain.time.LondonTime;
import org.candour.web.common.Link;
import org.candour.web.common.Pager;
import org.candour.web.records.privacy.PrivacyNoticeLink;

/** View model of the list of public referrals, with the switch for the form. */
public record ReferralInboxPage(
    String action,
    boolean on,
    boolean canSwitch,
    boolean canDecline,
    boolean full,
    String here,
    Map<String, String> senders,
    String formHref,
    PrivacyNoticeLink privacyNotice,
    List<Link> tabs,
    List<Row> rows,
    Pager pager) {
  static final String TITLE = "Public referrals";

  /** One referral. */
  public record Row(String reference, String href, String type, String received, String status) {
    static Row of(ReferralInbox.Item item, Caller caller) {
      PublicReferralRow row = item.row();
      String decided =
          row.decided()
              .map(
                  when ->
                      " by "
                          + item.decidedBy().orElseThrow()
                          + " on "
                          + LondonTime.format(LondonTime.dayOf(when.at())))
              .orElse("");
      String status =
          switch (row.state()) {
            case WAITING ->
                "Waiting for a decision" + (row.held() ? ", and under a legal hold" : "");
            case ACCEPTED -> "Accepted" + decided;
            case DECLINED -> "Declined" + decided + (row.held() ? ", and under a legal hold" : "");
            case ERASED -> "Declined" + decided + ", and since erased";
          };
      return new Row(
          row.reference(),
          ReferralUrls.referral(caller, row.reference()),
          item.typeName(),
          LondonTime.format(row.received()),
          status);
    }
  }

  public String sender(Row row) {
    return senders.getOrDefault(row.reference(), "");
  }

  static ReferralInboxPage of(
      ReferralInbox inbox, Map<String, String> senders, PrivacyNotice notice) {
    Caller caller = inbox.caller();
    String url = ReferralUrls.inbox(caller);
    // The other lists have no tab, because the retention page has their referrals.
    List<Link> tabs =
        Stream.of(
                ReferralInbox.Filter.WAITING,
                ReferralInbox.Filter.ACCEPTED,
                ReferralInbox.Filter.DECLINED,
                inbox.filter())
            .distinct()
            .map(
                filter ->
                    new Link(
                        label(filter), url + "?show=" + filter.code(), filter == inbox.filter()))
            .toList();
    return new ReferralInboxPage(
        url,
        inbox.on(),
        caller.canChangeCases(),
        inbox.canDecline(),
        inbox.isFull(),
        url + "?page=" + inbox.items().number(),
        senders,
        ReferralUrls.publicForm(caller.user().partnership().value()),
        PrivacyNoticeLink.of(notice),
        tabs,
        inbox.items().rows().stream().map(item -> Row.of(item, caller)).toList(),
        Pager.of(inbox.items(), url + "?show=" + inbox.filter().code() + "&page="));
  }

  private static String label(ReferralInbox.Filter filter) {
    return switch (filter) {
      case WAITING -> "Waiting";
      case ACCEPTED -> "Accepted";
      case DECLINED -> "Declined";
      case DUE -> "Due for disposal";
      case HELD -> "Legal holds";
    };
  }
}
