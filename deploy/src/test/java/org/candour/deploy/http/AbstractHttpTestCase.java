package org.candour.deploy.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.deploy.launch.SharedService;
import org.candour.deploy.launch.TestClock;
import org.junit.jupiter.api.Tag;

/** The base class of HTTP-level tests, which call the shared running service without a browser. */
@Tag("http")
abstract class AbstractHttpTestCase {
  static final String MK = "/partnerships/mk-together";

  private static final Map<String, RawHttpUser> SIGNED_IN = new ConcurrentHashMap<>();

  static URI baseUrl() {
    return SharedService.get().baseUrl();
  }

  static String log() {
    return SharedService.get().log();
  }

  static RawHttpResponse raw(String head) {
    return RawHttpResponse.send(baseUrl(), head, "");
  }

  /** Returns a client signed in as a business unit member. */
  static RawHttpUser businessUnit() {
    return as("grace-adeyemi");
  }

  /**
   * Returns a client in the session that all tests share for this person. A test that ends its
   * session needs {@link RawHttpUser#signedIn} instead.
   */
  static RawHttpUser as(String person) {
    return SIGNED_IN.computeIfAbsent(person, id -> RawHttpUser.signedIn(baseUrl(), id)).copy();
  }

  static void assertPage(int status, RawHttpResponse answer) {
    assertEquals(status, answer.status(), answer::toString);
    assertEquals(Optional.of("text/html;charset=UTF-8"), answer.header("Content-Type"));
    assertTrue(answer.body().contains("govuk-template"), answer::toString);
  }

  static void assertSays(int status, String text, RawHttpResponse answer) {
    assertPage(status, answer);
    assertTrue(answer.body().contains(text), () -> text + "\n" + answer.body());
  }

  static String last(String path) {
    return path.replaceAll(".*/", "");
  }

  static RawHttpResponse done(RawHttpUser caller, String path, String json, String... headers) {
    RawHttpResponse answer = caller.api("POST", path, json, headers);
    assertTrue(answer.status() == 200 || answer.status() == 201, answer::toString);
    return answer;
  }

  /** Refers a new case with this reason and returns the path of its page. */
  static String refer(RawHttpUser team, String reason) {
    RawHttpResponse made =
        done(
            team,
            MK + "/cases",
            "{'type': 'child-rapid-review', 'agency': 'mkcc', 'facts': {'subject': 'child',"
                + " 'abuse': 'known', 'seriously-harmed': true}, 'answers': {'reason': '"
                + reason
                + "'}}");
    return "/p/mk-together/cases/" + last(made.header("Location").orElseThrow());
  }

  /** Lists the case at a meeting tomorrow and returns the path of the item's page. */
  static String itemOf(RawHttpUser team, String aCase) {
    String reference = last(aCase);
    for (String step :
        new String[] {
          "threshold-agreement', 'answer': 'strategy-meeting", "referral-form", "begin"
        }) {
      done(
          team,
          MK + "/cases/" + reference + "/entries",
          "{'do': 'do-step', 'review': 'review-1', 'step': '" + step + "'}");
    }
    RawHttpResponse called =
        done(
            team,
            MK + "/bodies/lcrp/meetings",
            "{'startsAt': '" + TestClock.today().plusDays(1) + "', 'mode': 'in-room'}");
    String meeting = last(called.header("Location").orElseThrow());
    RawHttpResponse listed =
        done(
            team,
            MK + "/bodies/lcrp/meetings/" + meeting + "/entries",
            "{'do': 'list-item', 'reference': '"
                + reference
                + "', 'review': 'review-1', 'step': 'recommendation'}");
    return "/p/mk-together/meetings/lcrp/" + meeting + "/items/" + item(listed);
  }

  static String item(RawHttpResponse meeting) {
    Matcher item = Pattern.compile("\"item\":\"([^\"]+)\"").matcher(meeting.body());
    assertTrue(item.find(), meeting::toString);
    return item.group(1);
  }
}
