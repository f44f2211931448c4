package org.candour.application.webhooks;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The reason a webhook delivery failed, with a message for the business unit.
 *
 * @param code the stored failure code
 * @param last whether the failure is permanent, so that a retry is pointless
 * @param lasting whether the failure affects every message to this webhook
 */
public record WebhookFailure(String code, boolean last, boolean lasting) {
  /** The endpoint was unreachable or did not respond. */
  public static final WebhookFailure AWAY = new WebhookFailure("away", false, true);

  /** The host resolved to a private address. */
  public static final WebhookFailure INSIDE = new WebhookFailure("inside", true, false);

  /** The URL was encrypted with a different key. */
  static final String SEALED = "sealed";

  private static final Pattern ANSWERED = Pattern.compile("answered ([0-9]{3})");
  private static final int REQUEST_TIMEOUT = 408;
  private static final int TOO_MANY_REQUESTS = 429;
  private static final int SERVER_ERROR = 500;

  /** Returns the failure for an unsuccessful HTTP status. */
  public static WebhookFailure ofStatus(int status) {
    boolean unavailable =
        status == REQUEST_TIMEOUT || status == TOO_MANY_REQUESTS || status >= SERVER_ERROR;
    return new WebhookFailure("answered " + status, false, unavailable);
  }

  /** Returns the message for a stored failure code. */
  static String message(String code) {
    Matcher answered = ANSWERED.matcher(code);
    if (answered.matches()) {
      return "The program was there and did not take the message (answer "
          + answered.group(1)
          + "). If that lasts, tell whoever runs the program.";
    }
    return switch (code) {
      case "inside" ->
          "Its address leads into this service’s own network, where nothing is sent. Whoever runs"
              + " the service can allow it.";
      case SEALED ->
          "Its address cannot be read: this service has another key than when it was set. Stop it,"
              + " and set it again.";
      case "restored" ->
          "It was waiting when the backup was made that this service was restored from, so it may"
              + " have been told since.";
      default -> "It could not be reached. If that lasts, tell whoever runs the program.";
    };
  }
}
