package org.candour.deploy.start;

import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.body.Post;
import org.candour.deploy.opening.Holder;
import org.candour.framework.Framework;
import org.candour.tenancy.PartnershipId;
import org.candour.tenancy.PersonId;

/**
 * A partnership's first administrator, from the {@code candour.operators} setting. They receive a
 * post in the business unit and appoint the other people.
 *
 * @param person the {@code sub} claim of their token
 */
public record Operators(PartnershipId partnership, PersonId person, String name) {
  private static final Pattern ONE =
      Pattern.compile("([a-z][a-z0-9-]{1,39})=(\\S{1,80})(?: (.+))?");

  /** Parses one entry of the setting: {@code partnership=person Name of the person}. */
  public static Operators of(String setting) {
    Matcher one = ONE.matcher(setting.strip());
    if (!one.matches()) {
      throw new IllegalStateException(
          "candour.operators holds “"
              + setting
              + "”. Write each as partnership=person Name, such as northshire=8f14e45f Ann"
              + " Carter.");
    }
    String name = one.group(3) == null ? one.group(2) : one.group(3);
    return new Operators(new PartnershipId(one.group(1)), new PersonId(one.group(2)), name.strip());
  }

  /** Returns their appointment to the framework's first business unit post. */
  Holder holding(Framework framework) {
    Post post =
        framework.posts().values().stream()
            .filter(Post::runs)
            .findFirst()
            .orElseThrow(
                () ->
                    new IllegalStateException(
                        "The framework of " + partnership + " has no post of a business unit."));
    return Holder.ofPost(person, name, agency(framework, post), post.id());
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
