package org.candour.api.cases.returns;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.api.common.json.JsonResponse;

/** When each agency was last emailed about a request in a case. */
public record AgencyMailsResponse(List<LastMail> mails) implements JsonResponse {
  private static final Pattern OF_AGENCY = Pattern.compile("([^/]+)/([^/]+)/agency:([^/]+)");

  /** The most recent email to one agency about one step. */
  public record LastMail(String review, String step, String agency, Instant last) {}

  /**
   * Selects the notifications about agency obligations from all notification times, which are keyed
   * by code.
   */
  static AgencyMailsResponse of(Map<String, Instant> told) {
    List<LastMail> mails = new ArrayList<>();
    for (Map.Entry<String, Instant> notification : new TreeMap<>(told).entrySet()) {
      Matcher code = OF_AGENCY.matcher(notification.getKey());
      if (code.matches()) {
        mails.add(
            new LastMail(code.group(1), code.group(2), code.group(3), notification.getValue()));
      }
    }
    return new AgencyMailsResponse(mails);
  }
}
