package org.candour.domain.body;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * An individual school, surgery, trust or provider in a partnership's directory.
 *
 * @param id the permanent id, which is used wherever an agency id is
 * @param agency the id of the framework's agency that it is listed under; empty for none
 * @param location the town or postcode that tells it from a namesake; may be empty
 * @param mailbox the team mailbox, which is notified of requests and reminders
 * @param archived whether it is no longer offered when agencies are asked
 */
public record Organisation(
    String id,
    String agency,
    String name,
    String location,
    Optional<String> mailbox,
    Optional<String> telephone,
    boolean archived) {
  /** The heading for the organisations that come under no agency. */
  public static final String OTHERS = "Other organisations";

  public static final int MAX_NAME_LENGTH = 120;
  public static final int MAX_LOCATION_LENGTH = 60;

  /** Drops case, spacing and punctuation, so that "St. Mary's" matches "St Marys". */
  public static String nameKey(String name) {
    StringBuilder key = new StringBuilder();
    name.toLowerCase(Locale.ROOT)
        .codePoints()
        .filter(Character::isLetterOrDigit)
        .forEach(key::appendCodePoint);
    return key.toString();
  }

  public static boolean isSameName(String name, String other) {
    return nameKey(name).equals(nameKey(other));
  }

  /**
   * Whether two names differ only as people shorten them, as "St Bedes Primary" and "St Bede's
   * Primary School" do. "St Bede's" alone may be a church, so it is another name.
   */
  public static boolean isVariantName(String name, String other) {
    return shortKey(name).equals(shortKey(other));
  }

  private static String shortKey(String name) {
    return nameKey(
        name.toLowerCase(Locale.ROOT)
            .replaceFirst("^\\s*the\\s", "")
            .replaceAll("\\bsaint\\b", "st")
            .replace("&", "and")
            .replaceAll("\\b(primary|secondary|infants?|junior|high|grammar)\\s+school\\b", "$1"));
  }

  /** Returns the name with the location, which is unique in the partnership. */
  public String displayName() {
    return displayName(name, location);
  }

  public static String displayName(String name, String location) {
    return location.isEmpty() ? name : name + " (" + location + ")";
  }

  /**
   * Returns the organisation as a party to cases. It inherits no tags: a surgery listed under a
   * safeguarding partner has none of that partner's duties or rights.
   */
  public Agency asAgency() {
    return new Agency(id, displayName(), Set.of(), Optional.empty(), Optional.of(agency));
  }

  /** Returns the heading for the organisations under an agency, or under none. */
  public static String groupName(Register register, String agency) {
    return agency.isEmpty() ? OTHERS : register.agencyName(agency);
  }
}
