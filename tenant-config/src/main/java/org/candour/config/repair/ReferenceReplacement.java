package org.candour.config.repair;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.SectionNames;
import org.candour.config.tree.PolicyNode;
import org.candour.domain.rule.Sentence;

/**
 * Replaces references in examples to an item that the policy no longer has. The members of a
 * removed body are mapped to seats in its replacement.
 *
 * @param seats the person in the new body, by seat of the removed one
 * @param names the replacements to make in titles
 */
public record ReferenceReplacement(
    String gone, String other, Map<String, String> seats, Map<String, String> names) {
  private static final String SEATS = ".seats";

  /**
   * Builds the replacement from two versions of the policy.
   *
   * @param before the version that still has the removed item
   * @param list the collection that both belong to, such as "bodies"
   */
  public static ReferenceReplacement of(
      Optional<EditablePolicy> before,
      EditablePolicy policy,
      String list,
      String gone,
      String other) {
    String was = list + "." + gone;
    String is = list + "." + other;
    Map<String, String> names = new LinkedHashMap<>();
    Optional<String> old = before.flatMap(base -> SectionNames.name(base.at(was)));
    Optional<String> now = SectionNames.name(policy.at(is));
    if (old.isPresent() && now.isPresent()) {
      names.put(old.get(), now.get());
      // Titles often use a short form such as "the panel".
      names.put("the " + lastWord(old.get()), "the " + lastWord(now.get()));
    }
    return new ReferenceReplacement(
        gone,
        other,
        seats(
            other,
            before.map(base -> base.at(was + SEATS)).orElse(PolicyNode.MISSING),
            policy.at(is + SEATS)),
        names);
  }

  private static String lastWord(String name) {
    return name.substring(name.lastIndexOf(' ') + 1);
  }

  /**
   * Maps each old seat to the seat with the same id, else to one of the same organisation, else to
   * the next free one.
   */
  private static Map<String, String> seats(String other, PolicyNode old, PolicyNode now) {
    Map<String, String> all = new LinkedHashMap<>();
    List<SeatPlace> free = new ArrayList<>();
    now.children().forEach(seat -> free.addAll(SeatPlace.all(other, seat)));
    List<BiPredicate<PolicyNode, SeatPlace>> likeness =
        List.of(
            (seat, place) -> place.seat().key().equals(seat.key()),
            (seat, place) ->
                seat.has("agency") && seat.get("agency").equals(place.seat().get("agency")),
            (seat, place) -> true);
    for (BiPredicate<PolicyNode, SeatPlace> alike : likeness) {
      for (PolicyNode seat : old.children()) {
        free.stream()
            .filter(place -> !all.containsKey(seat.key()) && alike.test(seat, place))
            .findFirst()
            .ifPresent(
                place -> {
                  free.remove(place);
                  all.put(seat.key(), place.person());
                });
      }
    }
    return all;
  }

  /** One place in a seat, and the person who holds it in examples. */
  private record SeatPlace(PolicyNode seat, String person) {
    private static final int MAX_PLACES = 40;

    static List<SeatPlace> all(String body, PolicyNode seat) {
      List<String> posts = seat.texts("held by");
      if (!posts.isEmpty()) {
        return List.of(new SeatPlace(seat, posts.get(0)));
      }
      int places =
          seat.text("places").matches("[0-9]{1,2}")
              ? Math.min(MAX_PLACES, Integer.parseInt(seat.text("places")))
              : 1;
      String first = body + "/" + seat.key();
      return IntStream.rangeClosed(1, places)
          .mapToObj(number -> new SeatPlace(seat, number > 1 ? first + "/" + number : first))
          .toList();
    }
  }

  /** Applies the replacement to a node of an example. */
  PolicyNode applyTo(PolicyNode node) {
    if (node.isText()) {
      return PolicyNode.of(
          node.key().equals("name") ? replaceInTitle(node.text()) : replaceIds(node.text()));
    }
    PolicyNode replaced = node.map(this::replaceIds, this::applyTo);
    return node.isList() ? PolicyNode.of(replaced.items().stream().distinct().toList()) : replaced;
  }

  private String replaceIds(String text) {
    return Pattern.compile("(?<![\\w/-])" + Pattern.quote(gone) + "(?:/([a-z0-9-]+))?(?![\\w-])")
        .matcher(text)
        .replaceAll(
            found ->
                Matcher.quoteReplacement(
                    found.group(1) == null
                        ? other
                        : seats.getOrDefault(found.group(1), other + "/" + found.group(1))));
  }

  private String replaceInTitle(String title) {
    String text = title;
    for (Map.Entry<String, String> replacement : names.entrySet()) {
      text =
          Pattern.compile(
                  "\\b" + Pattern.quote(replacement.getKey()) + "\\b", Pattern.CASE_INSENSITIVE)
              .matcher(text)
              .replaceAll(Matcher.quoteReplacement(replacement.getValue()));
    }
    return Sentence.capitalise(text);
  }
}
