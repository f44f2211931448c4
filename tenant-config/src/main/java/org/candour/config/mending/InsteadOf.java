package org.candour.config.mending;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.candour.config.form.Lexicon;
import org.candour.config.form.Manuscript;

/**
 * Replaces references in examples to an item that the policy no longer has. The members of a
 * removed body are mapped to seats in its replacement.
 *
 * @param seats the person in the new body, by seat of the removed one
 * @param names the replacements to make in titles
 */
public record InsteadOf(
    String gone, String other, Map<String, String> seats, Map<String, String> names) {
  private static final String SEATS = ".seats";

  /**
   * Builds the replacement from two versions of the policy.
   *
   * @param before the version that still has the removed item
   * @param list the collection that both belong to, such as "bodies"
   */
  public static InsteadOf of(
      Optional<Manuscript> before, Manuscript policy, String list, String gone, String other) {
    String was = list + "." + gone;
    String is = list + "." + other;
    Map<String, String> names = new LinkedHashMap<>();
    Optional<String> old = before.flatMap(its -> its.layout().value(was)).flatMap(Lexicon::name);
    Optional<String> now = policy.layout().value(is).flatMap(Lexicon::name);
    if (old.isPresent() && now.isPresent()) {
      names.put(old.get(), now.get());
      // Titles often use a short form such as "the panel".
      names.put("the " + last(old.get()), "the " + last(now.get()));
    }
    return new InsteadOf(
        gone,
        other,
        seats(
            other,
            before.map(its -> its.keys(was + SEATS)).orElse(Map.of()),
            policy.keys(is + SEATS)),
        names);
  }

  private static String last(String name) {
    return name.substring(name.lastIndexOf(' ') + 1);
  }

  /**
   * Maps each old seat to the seat with the same id, else to one of the same organisation, else to
   * the next free one.
   */
  private static Map<String, String> seats(
      String other, Map<String, Object> old, Map<String, Object> now) {
    Map<String, String> all = new LinkedHashMap<>();
    List<Place> free = new ArrayList<>();
    now.forEach((id, seat) -> free.addAll(Place.all(other, id, seat)));
    List<BiPredicate<Map.Entry<String, Object>, Place>> likeness =
        List.of(
            (seat, place) -> place.seat().equals(seat.getKey()),
            (seat, place) ->
                agencyOf(seat.getValue()).isPresent()
                    && agencyOf(seat.getValue()).equals(place.agency()),
            (seat, place) -> true);
    for (BiPredicate<Map.Entry<String, Object>, Place> alike : likeness) {
      for (Map.Entry<String, Object> seat : old.entrySet()) {
        free.stream()
            .filter(place -> !all.containsKey(seat.getKey()) && alike.test(seat, place))
            .findFirst()
            .ifPresent(
                place -> {
                  free.remove(place);
                  all.put(seat.getKey(), place.person());
                });
      }
    }
    return all;
  }

  /** One place in a seat, and the person who holds it in examples. */
  private record Place(String seat, Optional<Object> agency, String person) {
    private static final int ENOUGH = 40;

    static List<Place> all(String body, String id, Object seat) {
      Map<?, ?> its = seat instanceof Map<?, ?> keys ? keys : Map.of();
      Object post = its.get("held by");
      if (post != null) {
        Object first = post instanceof List<?> some && !some.isEmpty() ? some.get(0) : post;
        return List.of(new Place(id, agencyOf(seat), first.toString()));
      }
      int places =
          its.get("places") instanceof String number && number.matches("[0-9]{1,2}")
              ? Math.min(ENOUGH, Integer.parseInt(number))
              : 1;
      return IntStream.rangeClosed(1, places)
          .mapToObj(n -> body + "/" + id + (n == 1 ? "" : "/" + n))
          .map(person -> new Place(id, agencyOf(seat), person))
          .toList();
    }
  }

  private static Optional<Object> agencyOf(Object seat) {
    return seat instanceof Map<?, ?> its
        ? Optional.ofNullable(its.get("agency"))
        : Optional.empty();
  }

  /** Applies the replacement to a node of an example. */
  Object in(Object part) {
    return in("", part);
  }

  private Object in(String key, Object part) {
    if (part instanceof Map<?, ?> keys) {
      Map<String, Object> all = new LinkedHashMap<>();
      keys.forEach((one, below) -> all.put(changed((String) one), in((String) one, below)));
      return all;
    }
    return part instanceof List<?> items
        ? items.stream().map(one -> in(key, one)).distinct().toList()
        : key.equals("name") ? titled(part.toString()) : changed(part.toString());
  }

  private String changed(String text) {
    return Pattern.compile("(?<![\\w/-])" + Pattern.quote(gone) + "(?:/([a-z0-9-]+))?(?![\\w-])")
        .matcher(text)
        .replaceAll(
            found ->
                Matcher.quoteReplacement(
                    found.group(1) == null
                        ? other
                        : seats.getOrDefault(found.group(1), other + "/" + found.group(1))));
  }

  private String titled(String title) {
    String text = title;
    for (Map.Entry<String, String> one : names.entrySet()) {
      text =
          Pattern.compile("\\b" + Pattern.quote(one.getKey()) + "\\b", Pattern.CASE_INSENSITIVE)
              .matcher(text)
              .replaceAll(Matcher.quoteReplacement(one.getValue()));
    }
    return Lexicon.capital(text);
  }
}
