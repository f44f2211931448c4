package org.candour.domain.criteria;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Supplies the meanings that a policy does not declare, from its ids and names.
 *
 * <p>A wrong guess must do no harm. An answer counts as the subject's, which agencies are shown,
 * only if every word of its id says so. It counts as someone's name, which the name check looks
 * for, if any word suggests it.
 */
public final class GuessedMeanings {
  private static final String WHOSE = "((home|child|adult|person|subject)-)?";
  private static final String SUBJECT = "(child|baby|infant|adult|person|subject)s?";
  private static final String NAMED_PERSON = "(?=.*\\bnames?\\b).*\\b" + SUBJECT + "\\b.*";
  private static final String ALIAS = ".*\\bknown-as\\b.*";
  private static final String BORN = "(.*-)?born(-on)?|.*date-of-birth.*";

  /** Passes only if the id has no word that could point to anyone but the subject. */
  private static final String ONLY_SUBJECT =
      "(?=(("
          + SUBJECT
          + "|s|of|the|young|at|risk|concerned|names?|full|also|known|as|date|birth|born|on)(-|$))+$)";

  /** In order of precedence. */
  private static final List<Guess> BY_ID =
      List.of(
          guess(Meaning.SUBJECT_OTHER_NAMES, ONLY_SUBJECT + ALIAS),
          guess(Meaning.SUBJECT_NAME, ONLY_SUBJECT + "(name|" + NAMED_PERSON + ")"),
          guess(Meaning.SUBJECT_BIRTH, ONLY_SUBJECT + "(" + BORN + ")"),
          guess(Meaning.SUBJECT_ADDRESS, WHOSE + "address"),
          guess(Meaning.SUBJECT_POSTCODE, WHOSE + "postcode"),
          guess(Meaning.SUBJECT_NHS_NUMBER, WHOSE + "nhs-number"),
          guess(Meaning.SUBJECT_SEX, WHOSE + "sex"),
          guess(Meaning.SUBJECT_ETHNICITY, WHOSE + "(ethnicity|ethnic-group)"),
          guess(Meaning.SUBJECT_DISABILITY, WHOSE + "disability"),
          guess(Meaning.SUBJECT_DIED, WHOSE + "died"),
          guess(Meaning.SUBJECT_DEATH, "died-on"),
          guess(Meaning.SUBJECT_HARMED, WHOSE + "seriously-harmed"),
          guess(Meaning.SUBJECT_DETAIL, "(.*-)?(harmed|looked-after|care-leaver|care-needs)"),
          guess(Meaning.INCIDENT_DATE, "incident-(on|at|date)"),
          guess(Meaning.SUBJECT_DIED, "incident-(kind|type)"),
          guess(Meaning.ACCOUNT, "what-happened|summary|circumstances"),
          guess(
              Meaning.PRESENT_SAFETY,
              "(immediate|present|current)-safety|(child|children|adult)-safe|safe-now"),
          guess(
              Meaning.PROCEEDINGS,
              "parallel-.*|(.*-)?proceedings|(police|criminal)-investigation|inquest|family-court"),
          guess(Meaning.DELAYED, "sar-delayed"),
          guess(Meaning.DELAY_REASON, "delay-reasons"),
          guess(Meaning.REFERENCE, ".*nhs-number"),
          guess(Meaning.SCHOOL, "(.*-)?(school|nursery|college)(-name)?"),
          guess(Meaning.ADDRESS, "(?!web-|email-).*(address|postcode)"),
          guess(
              Meaning.NAME,
              NAMED_PERSON
                  + "|"
                  + ALIAS
                  + "|(?=.*\\bnames?\\b).*\\b(mother|father|parent|carer|victim|perpetrator)s?\\b.*"),
          guess(Meaning.BIRTH, BORN),
          guess(Meaning.DEATH, ".*\\b(died|death)\\b.*"),
          guess(
              Meaning.OTHER,
              "place|normally-resident|(.*-)?(abuse|in-area|aware|notified|notified-on)"
                  + "|.*-(disputed|likely|route)|case-kind|group-incident"));

  /** These would also match the service's own ids, such as that of a file's name. */
  private static final List<Guess> BY_WORD =
      List.of(
          guess(Meaning.NAME, ".*\\b(fore|sur|nick)?names?\\b.*"),
          guess(Meaning.ADDRESS, "(?!.*\\b(web|email)\\b).*\\b(address|postcode)\\b.*"));

  /** Questions of the bundled frameworks that name no one, or only professionals. */
  private static final Set<String> HARMLESS =
      Set.of(
          "authoriser",
          "course-name",
          "current-location",
          "group-member",
          "lead-consulted",
          "line-manager",
          "national-reference",
          "safeguarding-lead",
          "scr-panel-members");

  private static final Map<String, Meaning> NARRATIVES =
      Map.of("reasons", Meaning.REASONS, "involvement", Meaning.INVOLVEMENT);

  private static final Map<String, Meaning> FAMILY_PARTS =
      Map.of(
          "name",
          Meaning.NAME,
          "born",
          Meaning.BIRTH,
          "address",
          Meaning.ADDRESS,
          "relationship",
          Meaning.RELATIONSHIP,
          "status",
          Meaning.LIVING,
          "household",
          Meaning.IN_HOUSEHOLD);

  private static final Pattern PEOPLE =
      Pattern.compile(".*(famil|relative|household|sibling|children|people|practitioner).*");

  private static final Pattern NATIONAL_PANEL =
      Pattern.compile("(?i).*\\b(national|safeguarding practice)\\b.*\\bpanel\\b.*");

  private static final int MOST_REMEMBERED = 10_000;
  private static final Map<String, Meaning> FOUND_BY_ID = new ConcurrentHashMap<>();
  private static final Map<String, Meaning> FOUND_BY_WORD = new ConcurrentHashMap<>();

  private record Guess(Meaning meaning, Pattern id) {}

  private GuessedMeanings() {}

  private static Guess guess(Meaning meaning, String id) {
    return new Guess(meaning, Pattern.compile(id));
  }

  /** Returns the meaning of a stored answer, which may belong to one of the service's own forms. */
  public static Meaning ofId(String id) {
    return remembered(FOUND_BY_ID, BY_ID, id);
  }

  private static Meaning remembered(Map<String, Meaning> found, List<Guess> guesses, String id) {
    Meaning meaning = found.get(id);
    if (meaning == null) {
      meaning = first(guesses, id);
      if (found.size() >= MOST_REMEMBERED) {
        found.clear();
      }
      found.put(id, meaning);
    }
    return meaning;
  }

  /** Returns the meaning of a question that takes text. */
  public static Meaning ofText(String id) {
    Meaning meaning = ofId(id);
    boolean open = meaning == Meaning.UNKNOWN || meaning == Meaning.DEATH;
    return open && !isHarmless(id) ? remembered(FOUND_BY_WORD, BY_WORD, id) : meaning;
  }

  /** Returns the meaning of a question that takes a narrative. */
  public static Meaning ofNarrative(String id) {
    return NARRATIVES.containsKey(id) ? NARRATIVES.get(id) : ofText(id);
  }

  /** Returns the meaning of a question that takes a list of entries. */
  public static Meaning ofList(String id) {
    return id.equals("family") ? Meaning.FAMILY : ofId(id);
  }

  /** Returns the meaning of a part of a list of relatives. */
  public static Meaning ofFamilyPart(String id) {
    return FAMILY_PARTS.getOrDefault(id, Meaning.UNKNOWN);
  }

  /** Returns the coded answers of a fact that count as yes for its guessed meaning. */
  public static List<String> yesOptions(String id) {
    return ofId(id) == Meaning.SUBJECT_DIED ? List.of("death") : List.of();
  }

  /**
   * Returns the kind of review that a statutory outcome leads to, if its name suggests only one.
   */
  public static Optional<StatutoryReview> ofOutcome(String name) {
    String words = name.toLowerCase(Locale.UK);
    List<StatutoryReview> suggested =
        Stream.of(StatutoryReview.values()).filter(kind -> suggests(words, kind)).toList();
    return suggested.size() == 1 ? Optional.of(suggested.get(0)) : Optional.empty();
  }

  private static boolean suggests(String words, StatutoryReview kind) {
    return switch (kind) {
      case CHILD -> words.contains("child") || words.contains("serious case");
      case ADULT -> words.contains("adult");
      case DOMESTIC_ABUSE -> words.contains("domestic");
      case OTHER -> false;
    };
  }

  /** Whether a section of a report is the one that lists the key events. */
  public static boolean listsKeyEvents(String section) {
    return section.equals("what-happened");
  }

  /** Whether neither the question nor its parts can identify someone in the case. */
  public static boolean isHarmless(String id) {
    return HARMLESS.contains(id);
  }

  /** Whether the rows of one of the service's own lists describe people in the case. */
  public static boolean listsPeople(String id) {
    return PEOPLE.matcher(id).matches();
  }

  /** Whether an outside party is the national Panel, in a policy that does not say which is. */
  public static boolean isNationalPanel(String name) {
    return NATIONAL_PANEL.matcher(name).matches();
  }

  private static Meaning first(List<Guess> guesses, String id) {
    return guesses.stream()
        .filter(guess -> guess.id.matcher(id).matches())
        .map(Guess::meaning)
        .findFirst()
        .orElse(Meaning.UNKNOWN);
  }
}
