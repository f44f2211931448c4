package org.candour.web.records.privacy;

import org.candour.application.records.privacy.PrivacyNotice;
import org.candour.web.common.Urls;

/** Where a partnership's privacy notice is read and changed, and whether it is complete. */
public record PrivacyNoticeLink(String href, boolean complete) {
  public static PrivacyNoticeLink of(PrivacyNotice notice) {
    return new PrivacyNoticeLink(
        Urls.of("p", notice.partnership().value(), "privacy"), notice.isComplete());
  }

  public String edit() {
    return href + "/edit";
  }
}
