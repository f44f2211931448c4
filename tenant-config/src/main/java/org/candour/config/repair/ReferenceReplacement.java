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
import org.candour.config.form.ReferenceOptions;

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
    Optional<String> old =
        before
            .flatMap(editablePolicy -> editablePolicy.layout().value(was))
            .flatMap(ReferenceOptions::name);
    Optional<String> now = policy.layout().value(is).flatMap(ReferenceOptions::name);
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
            before.map(editablePolicy -> editablePolicy.keys(was + SEATS)).orElse(Map.of()),
            policy.keys(is + SEATS)),
        names);
  }

  private static String lastWord(String name) {
    return name.substring(name.lastIndexOf(' ') + 1);
  }

  /**
   * Maps each old seat to the seat with the same id, else to one of the same organisation, else to
   * the next free one.
   */
  private static Map<String, String> seats(
      String other, Map<String, Object> old, Map<String, Object> now) {
    Map<String, String> all = new LinkedHashMap<>();
    List<SeatPlace> free = new ArrayList<>();
    now.forEach((id, seat) -> free.addAll(SeatPlace.all(other, id, seat)));
    List<BiPredicate<Map.Entry<String, Object>, SeatPlace>> likeness =
        List.of(
            (seat, place) -> place.seat().equals(seat.getKey()),
            (seat, place) ->
                agencyOf(seat.getValue()).isPresent()
                    && agencyOf(seat.getValue()).equals(place.agency()),
            (seat, place) -> true);
    for (BiPredicate<Map.Entry<String, Object>, SeatPlace> alike : likeness) {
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
  private record SeatPlace(String seat, Optional<Object> agency, String person) {
    private static final int MAX_PLACES = 40;

    static List<SeatPlace> all(String body, String id, Object seat) {
      Map<?, ?> seatKeys = seat instanceof Map<?, ?> keys ? keys : Map.of();
      Object post = seatKeys.get("held by");
      if (post != null) {
        Object first = post instanceof List<?> posts && !posts.isEmpty() ? posts.get(0) : post;
        return List.of(new SeatPlace(id, agencyOf(seat), first.toString()));
      }
      int places =
          seatKeys.get("places") instanceof String number && number.matches("[0-9]{1,2}")
              ? Math.min(MAX_PLACES, Integer.parseInt(number))
              : 1;
      return IntStream.rangeClosed(1, places)
          .mapToObj(n -> body + "/" + id + (n == 1 ? "" : "/" + n))
          .map(person -> new SeatPlace(id, agencyOf(seat), person))
          .toList();
    }
  }

  private static Optional<Object> agencyOf(Object seat) {
    return seat instanceof Map<?, ?> seatKeys
        ? Optional.ofNullable(seatKeys.get("agency"))
        : Optional.empty();
  }

  /** Applies the replacement to a node of an example. */
  Object applyTo(Object part) {
    return applyTo("", part);
  }

  private Object applyTo(String key, Object part) {
    if (part instanceof Map<?, ?> keys) {
      Map<String, Object> all = new LinkedHashMap<>();
      keys.forEach(
          (childKey, below) ->
              all.put(replaceIds((String) childKey), applyTo((String) childKey, below)));
      return all;
    }
    return part instanceof List<?> items
        ? items.stream().map(item -> applyTo(key, item)).distinct().toList()
        : key.equals("name") ? replaceInTitle(part.toString()) : replaceIds(part.toString());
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
    return ReferenceOptions.capitalise(text);
  }
}
