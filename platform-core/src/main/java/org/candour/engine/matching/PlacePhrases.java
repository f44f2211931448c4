package org.candour.engine.matching;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.Placeholders;
import org.candour.domain.criteria.SearchNormaliser;

/** The phrases by which an address or a school could be recognised. A town alone is not one. */
public final class PlacePhrases {
  private static final Pattern POSTCODE =
      Pattern.compile("\\b[A-Z]{1,2}\\d[A-Z\\d]? ?\\d[A-Z]{2}\\b", Pattern.CASE_INSENSITIVE);

  /** A house in running text, such as "3 Quince Lane", or a postcode. */
  public static final Pattern HOUSE_OR_POSTCODE =
      Pattern.compile(
          "\\b\\d{1,4}[a-z]?(?: \\p{Lu}[\\p{L}’'-]{1,30}){2,4}|\\b[A-Z]{1,2}\\d[A-Z\\d]? ?\\d[A-Z]{2}\\b");

  private static final List<String> BUILDING_WORDS = List.of("house", "cottage", "farm", "lodge");

  /** The words that end the name of a street or building, each with its abbreviations. */
  private static final List<List<String>> STREET_WORDS =
      Arrays.stream(
              ("road rd,street st,avenue ave av,close cl,lane ln,drive dr,court ct,crescent cres,"
                      + "place pl,square sq,terrace terr,gardens gdns,grove gr,way,walk,row,rise,mews,"
                      + "view,hill,green,parade,"
                      + String.join(",", BUILDING_WORDS))
                  .split(","))
          .map(forms -> List.of(forms.split(" ")))
          .toList();

  private static final Set<String> UNITS = Set.of("flat", "apartment", "room", "unit", "no");

  /** The words that many schools' names share. */
  private static final Set<String> SCHOOL_WORDS =
      Set.of(
          ("the school schools academy nursery college primary secondary junior infant infants high"
                  + " grammar community special pre day church of england c e ce cofe catholic rc"
                  + " and sixth form education virtual home boarding summer sunday")
              .split(" "));

  private static final Pattern NUMBERED = Pattern.compile("\\d.*");
  private static final Pattern DISTINCTIVE = Pattern.compile("\\p{L}{4,}");

  /** The ending of "station", "junction" and "mission". */
  private static final Pattern COMMON_NOUN = Pattern.compile(".+[ts]ion");

  private PlacePhrases() {}

  public static Set<List<String>> ofAddress(String address) {
    Set<List<String>> phrases = new LinkedHashSet<>();
    POSTCODE.matcher(address).results().forEach(code -> phrases.add(words(code.group())));
    String[] lines = POSTCODE.matcher(address).replaceAll("").split("[,\\n]", -1);
    for (String line : lines) {
      List<String> all = words(line);
      List<String> name =
          all.stream()
              .dropWhile(word -> UNITS.contains(word) || NUMBERED.matcher(word).matches())
              .toList();
      Set<List<String>> streets = streets(name);
      phrases.addAll(streets);
      if (streets.isEmpty() && !name.isEmpty() && name.size() < all.size()) {
        phrases.add(name); // a numbered street without a word such as "Road"
      }
    }
    if (lines.length > 1 && phrases.stream().noneMatch(phrase -> isIn(phrase, lines[0]))) {
      // a house with a name
      Optional.of(words(lines[0]))
          .filter(line -> !line.isEmpty() && !UNITS.contains(line.get(0)))
          .filter(line -> !NUMBERED.matcher(line.get(0)).matches())
          .ifPresent(phrases::add);
    }
    return phrases;
  }

  /** Whether a phrase is the name of a street and no more, so that it points to no one house. */
  public static boolean isStreet(String phrase) {
    List<String> name = words(phrase);
    return phrase.chars().noneMatch(Character::isDigit) && streets(name).contains(name);
  }

  /**
   * Returns the words that single out a street or house, such as the "quillon" of "Quillon Mews".
   * An everyday word does not, and nor does a town that gives its name to a road.
   */
  public static Set<String> distinctiveWordsOf(String address) {
    Set<List<String>> lines = linesOf(address);
    return ofAddress(POSTCODE.matcher(address).replaceAll("")).stream()
        .flatMap(List::stream)
        .filter(word -> DISTINCTIVE.matcher(word).matches() && !lines.contains(List.of(word)))
        .filter(word -> !isOrdinaryInAnyForm(word))
        .collect(Collectors.toSet());
  }

  /**
   * Whether a phrase could be part of an ordinary sentence, as "the lodge" and "1 high" could. A
   * number with the whole name of its street could not.
   */
  public static boolean isEveryday(List<String> phrase) {
    boolean numberAndWord = phrase.size() == 2 && phrase.get(0).matches("\\d+");
    return phrase.stream().skip(numberAndWord ? 1 : 0).allMatch(PlacePhrases::isOrdinaryInAnyForm);
  }

  private static boolean isOrdinaryInAnyForm(String word) {
    return Stream.of(word, word + "s", word.replaceFirst("s$", ""))
        .anyMatch(PlacePhrases::isOrdinary);
  }

  private static boolean isOrdinary(String word) {
    return EverydayWords.contains(word)
        || SCHOOL_WORDS.contains(word)
        || UNITS.contains(word)
        || Placeholders.isPlaceholder(word)
        || STREET_WORDS.stream().anyMatch(forms -> forms.contains(word))
        || COMMON_NOUN.matcher(word).matches();
  }

  /** Returns the postcode, and the street after each number in the address. */
  public static Set<List<String>> ofOneHouse(String address) {
    Set<List<String>> phrases = new LinkedHashSet<>();
    POSTCODE.matcher(address).results().forEach(code -> phrases.add(words(code.group())));
    phrases.addAll(numbered(address));
    return phrases;
  }

  /** Returns a house's number with the first word of its street, however the rest is shortened. */
  public static Set<List<String>> ofNumberAndName(String address) {
    return numbered(POSTCODE.matcher(address).replaceAll("")).stream()
        .filter(phrase -> phrase.size() > 2 && phrase.get(1).length() > 2)
        .filter(phrase -> !phrase.get(1).equals("the"))
        .map(phrase -> phrase.subList(0, 2))
        .collect(Collectors.toSet());
  }

  /** Applies {@link House#isSameAs} to one pair. To compare many, use {@link AddressMatcher}. */
  public static boolean isSameHouse(String address, String other) {
    return House.at(address).isSameAs(House.at(other));
  }

  /**
   * Returns the signs by which to look for a house. An address that {@link #isSameHouse} has every
   * phrase of at least one sign, as it was typed or {@link #withoutPostcodes}.
   */
  public static Set<List<List<String>>> signsOfHouse(String address) {
    Set<List<List<String>>> signs = new LinkedHashSet<>();
    for (List<String> phrase : numbered(address)) {
      signs.add(List.of(phrase.subList(0, 1), phrase.subList(1, phrase.size())));
    }
    for (List<String> phrase : named(address)) {
      for (int split = 1; split < phrase.size(); split++) {
        for (List<String> name : spellings(phrase.subList(0, split))) {
          spellings(phrase.subList(split, phrase.size()))
              .forEach(street -> signs.add(List.of(name, street)));
        }
      }
    }
    List<List<String>> lines = fromName(address);
    if (lines.size() > 1) {
      signs.add(lines.subList(0, 1));
    }
    return signs;
  }

  /** Returns a name with each form of its last word, such as "Lane" and "Ln". */
  private static List<List<String>> spellings(List<String> name) {
    String last = name.get(name.size() - 1);
    return STREET_WORDS.stream()
        .filter(forms -> forms.contains(last))
        .findFirst()
        .orElse(List.of(last))
        .stream()
        .map(form -> Stream.concat(name.stream().limit(name.size() - 1L), Stream.of(form)).toList())
        .toList();
  }

  public static String withoutPostcodes(String text) {
    return POSTCODE.matcher(text).replaceAll("");
  }

  /** An address as it names one house. It is parsed once, to be compared with many others. */
  record House(
      Set<String> districts,
      Set<List<String>> numbered,
      Set<List<String>> named,
      List<List<String>> fromName) {
    static House at(String address) {
      return new House(
          PlacePhrases.districts(address),
          PlacePhrases.numbered(address),
          PlacePhrases.named(address),
          PlacePhrases.fromName(address));
    }

    /**
     * Whether two addresses have the same street and the same number or house name, or else the
     * same house name and town. A postcode is shared with neighbours, but addresses in different
     * postcode districts never match.
     */
    boolean isSameAs(House other) {
      return (districts.isEmpty()
              || other.districts.isEmpty()
              || !Collections.disjoint(districts, other.districts))
          && !(Collections.disjoint(numbered, other.numbered)
              && Collections.disjoint(named, other.named)
              && !hasSameNameAndPlace(other));
    }

    /**
     * One address may go on further than the other, as far as a county or postcode. If both have a
     * number, that decides.
     */
    private boolean hasSameNameAndPlace(House other) {
      int lines = Math.min(fromName.size(), other.fromName.size());
      return lines > 1
          && (numbered.isEmpty() || other.numbered.isEmpty())
          && fromName.subList(0, lines).equals(other.fromName.subList(0, lines));
    }
  }

  /**
   * Returns an address's lines from its house's name on, or none if it begins with a street. Its
   * postcode identifies the place if there is no other.
   */
  private static List<List<String>> fromName(String address) {
    String rest = POSTCODE.matcher(address).replaceAll("");
    List<List<String>> lines = new ArrayList<>();
    for (String line : rest.split("[,\\n]", -1)) {
      List<String> name =
          words(line).stream()
              .dropWhile(
                  word ->
                      lines.isEmpty() && (UNITS.contains(word) || NUMBERED.matcher(word).matches()))
              .toList();
      if (!name.isEmpty()) {
        lines.add(name);
      }
    }
    if (lines.isEmpty() || !isHouseName(lines.get(0), words(rest))) {
      return List.of();
    }
    if (lines.size() == 1) {
      POSTCODE
          .matcher(address)
          .results()
          .forEach(code -> lines.add(List.of(String.join("", words(code.group())))));
    }
    return lines;
  }

  /** After a number, a name is a street's unless it ends as a building's does. */
  private static boolean isHouseName(List<String> name, List<String> address) {
    return BUILDING_WORDS.contains(name.get(name.size() - 1))
        || (streets(name).isEmpty() && address.get(0).equals(name.get(0)));
  }

  /** A district is a postcode without its last three characters. */
  private static Set<String> districts(String address) {
    return POSTCODE
        .matcher(address)
        .results()
        .map(code -> code.group().substring(0, code.group().length() - 3))
        .map(district -> district.strip().toUpperCase(Locale.UK))
        .collect(Collectors.toSet());
  }

  /** Returns each house name with the street that follows it. */
  private static Set<List<String>> named(String address) {
    Set<List<String>> phrases = new LinkedHashSet<>();
    List<String> name = List.of();
    for (String line : POSTCODE.matcher(address).replaceAll("").split("[,\\n]", -1)) {
      List<String> rest =
          words(line).stream()
              .dropWhile(word -> UNITS.contains(word) || NUMBERED.matcher(word).matches())
              .toList();
      while (!rest.isEmpty()) {
        Optional<List<String>> street = streets(rest).stream().findFirst();
        if (street.isPresent() && !name.isEmpty()) {
          phrases.add(Stream.concat(name.stream(), street.get().stream()).toList());
          return phrases;
        }
        name = UNITS.contains(words(line).get(0)) && street.isEmpty() ? name : street.orElse(rest);
        rest = rest.subList(street.orElse(rest).size(), rest.size());
      }
      if (NUMBERED.matcher(line.strip()).matches()) {
        break; // what follows a numbered street is its neighbourhood
      }
    }
    return phrases;
  }

  private static Set<List<String>> numbered(String address) {
    Set<List<String>> phrases = new LinkedHashSet<>();
    for (String number : words(POSTCODE.matcher(address).replaceAll(""))) {
      if (Character.isDigit(number.charAt(0))) {
        ofAddress(address)
            .forEach(
                street -> phrases.add(Stream.concat(Stream.of(number), street.stream()).toList()));
      }
    }
    return phrases;
  }

  /**
   * Returns the lines of an address, and any words that share a line with its number or postcode.
   */
  public static Set<List<String>> linesOf(String address) {
    return Stream.of(address, HOUSE_OR_POSTCODE.matcher(address).replaceAll(","))
        .flatMap(lines -> Stream.of(lines.split("[,\\n]")))
        .map(PlacePhrases::words)
        .filter(line -> !line.isEmpty())
        .collect(Collectors.toSet());
  }

  /** Applies {@link Place#mayBeSameAs} to one pair. */
  public static boolean mayBeSame(String address, String other) {
    return Place.at(address).mayBeSameAs(Place.at(other));
  }

  /** An address as it may name a place. It is parsed once, to be compared with many others. */
  record Place(String normalised, WordIndex words, PhraseSet house) {
    static Place at(String address) {
      return new Place(
          SearchNormaliser.of(address),
          new WordIndex(address),
          new PhraseSet(ofOneHouse(address).stream().map(each -> String.join(" ", each)).toList()));
    }

    /**
     * Whether two addresses may be one place: one begins the other, or they share a postcode or a
     * numbered street.
     */
    boolean mayBeSameAs(Place other) {
      return !normalised.isEmpty()
          && !other.normalised.isEmpty()
          && (names(other) || other.names(this));
    }

    private boolean names(Place other) {
      return normalised.startsWith(other.normalised) || !other.house.foundIn(words).isEmpty();
    }
  }

  private static boolean isIn(List<String> phrase, String line) {
    return words(line).containsAll(phrase);
  }

  private static Set<List<String>> streets(List<String> line) {
    for (int index = 1; index < line.size(); index++) {
      for (List<String> forms : STREET_WORDS) {
        if (forms.contains(line.get(index))) {
          List<String> name = line.subList(0, index);
          return forms.stream()
              .map(form -> Stream.concat(name.stream(), Stream.of(form)).toList())
              .collect(Collectors.toCollection(LinkedHashSet::new));
        }
      }
    }
    return Set.of();
  }

  /** Returns the whole name and its distinctive start, such as "Millbrook". */
  public static Set<List<String>> ofSchool(String school) {
    List<String> all = words(school);
    if (SCHOOL_WORDS.containsAll(all)) {
      return Set.of();
    }
    Set<List<String>> phrases = new LinkedHashSet<>(List.of(all));
    List<String> start =
        all.stream().dropWhile("the"::equals).takeWhile(w -> !SCHOOL_WORDS.contains(w)).toList();
    if (!start.isEmpty()) {
      phrases.add(start);
      if (Set.of("st", "saint").contains(start.get(0))) {
        String other = start.get(0).equals("st") ? "saint" : "st";
        phrases.add(Stream.concat(Stream.of(other), start.stream().skip(1)).toList());
      }
    }
    return phrases;
  }

  private static List<String> words(String text) {
    return SearchNormaliser.terms(text);
  }
}
