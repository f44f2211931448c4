package org.candour.deploy.jobs;

import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.deploy.admin.InitialAppointment;
import org.candour.domain.body.Post;
import org.candour.domain.framework.Framework;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;

/**
 * A partnership's first administrator, from the {@code candour.first-users} setting. They receive a
 * post in the business unit and appoint the other people.
 *
 * @param person the {@code sub} claim of their token
 */
public record InitialAdministrator(PartnershipId partnership, PersonId person, String name) {
  private static final Pattern ENTRY_PATTERN =
      Pattern.compile("([a-z][a-z0-9-]{1,39})=(\\S{1,80})(?: (.+))?");

  /**
   * Reads the setting under its own name and its released one, {@code candour.operators}.
   *
   * @param entries returns the entries of a setting, by name
   */
  static List<InitialAdministrator> configured(Function<String, List<String>> entries) {
    return Stream.of("candour.first-users", "candour.operators")
        .flatMap(name -> entries.apply(name).stream())
        .map(InitialAdministrator::of)
        .distinct()
        .toList();
  }

  /** Parses one entry of the setting: {@code partnership=person Name of the person}. */
  public static InitialAdministrator of(String setting) {
    Matcher matcher = ENTRY_PATTERN.matcher(setting.strip());
    if (!matcher.matches()) {
      throw new IllegalStateException(
          "Invalid entry in candour.first-users (or candour.operators): “"
              + setting
              + "”. Use the format partnership=person Name, such as northshire=8f14e45f"
              + " Ann Carter.");
    }
    String name = matcher.group(3) == null ? matcher.group(2) : matcher.group(3);
    return new InitialAdministrator(
        new PartnershipId(matcher.group(1)), new PersonId(matcher.group(2)), name.strip());
  }

  /** Returns their appointment to the framework's first business unit post. */
  InitialAppointment toAppointment(Framework framework) {
    Post post =
        framework.posts().values().stream()
            .filter(Post::inBusinessUnit)
            .findFirst()
            .orElseThrow(
                () ->
                    new IllegalStateException(
                        "The framework of " + partnership + " has no business unit post."));
    return InitialAppointment.ofPost(person, name, agency(framework, post), post.id());
  }

  /** Returns the post's agency, defaulting to the local authority or else the first agency. */
  private static String agency(Framework framework, Post post) {
    List<String> agencies =
        framework.agencies().values().stream()
            .sorted(Comparator.comparing(a -> !a.tags().contains("local-authority")))
            .map(a -> a.id())
            .toList();
    return post.agency().orElseGet(() -> agencies.get(0));
  }
}
