package org.candour.config.form;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.candour.config.parser.InformalInputNormaliser;

/**
 * Maps between everyday quorum wording and the policy's keys. "A majority" is stored as {@code more
 * than: half}, and the group that a share is taken from as {@code of seats}.
 */
final class QuorumInputMapper {
  private static final String LEAST = "at-least";
  private static final String MORE = "more-than";
  private static final String OF = "of";
  private static final String OF_SEATS = "of-seats";
  private static final String HALF = "half";
  private static final Set<String> QUORUMS = Set.of("quorum", "quorum part", "recommended quorum");
  private static final Pattern MAJORITY =
      Pattern.compile(
          "(?:(?:a|the) )?(?:simple )?majority(?: of .*)?|(?:more than|over) (?:a )?half(?: of"
              + " .*)?");
  private static final Pattern SHARE = Pattern.compile("all|half|\\d+/\\d+");

  private QuorumInputMapper() {}

  /**
   * Returns the form's values with {@code more than: half} shown as "a majority" in the "at least"
   * field.
   */
  static Map<String, List<String>> toFormValues(
      PolicySectionForm form, Map<String, List<String>> shown) {
    if (!QUORUMS.contains(form.part()) || !List.of(HALF).equals(shown.get(MORE))) {
      return shown;
    }
    Map<String, List<String>> all = new LinkedHashMap<>(shown);
    all.remove(MORE);
    all.put(LEAST, List.of("a majority"));
    return all;
  }

  /** Converts the submitted values to the policy's keys. */
  static PolicyFormSubmission toPolicyValues(
      PolicySectionForm form, PolicyFormSubmission submission) {
    if (!QUORUMS.contains(form.part())) {
      return submission;
    }
    Map<String, List<String>> meant = new HashMap<>();
    if (MAJORITY.matcher(submission.text(LEAST).toLowerCase(Locale.UK)).matches()
        && Set.of("", HALF).contains(submission.text(MORE))) {
      meant.put(LEAST, List.of());
      meant.put(MORE, List.of(HALF));
    }
    if (isShare(submission)
        && submission.text(OF_SEATS).isEmpty()
        && isOfSeats(form, submission.text(OF))) {
      meant.put(OF, List.of());
      meant.put(OF_SEATS, List.of(submission.text(OF)));
    }
    return name -> meant.containsKey(name) ? meant.get(name) : submission.all(name);
  }

  /** Rejects a share of a group whose size cannot be determined. */
  static List<PolicyFieldError> validate(PolicySectionForm form, PolicyFormSubmission submission) {
    return QUORUMS.contains(form.part()) && isShare(submission) && !submission.text(OF).isEmpty()
        ? List.of(
            new PolicyFieldError(
                OF,
                "A proportion is calculated from the positions that are filled. Select one"
                    + " type of member, or none to include all members"))
        : List.of();
  }

  private static boolean isShare(PolicyFormSubmission submission) {
    return !submission.text(MORE).isEmpty()
        || MAJORITY.matcher(submission.text(LEAST).toLowerCase(Locale.UK)).matches()
        || SHARE.matcher(InformalInputNormaliser.normaliseCount(submission.text(LEAST))).matches();
  }

  private static boolean isOfSeats(PolicySectionForm form, String of) {
    return form.fields().stream()
        .filter(field -> field.name().equals(OF_SEATS))
        .flatMap(field -> new FieldOptions(form).of(field).stream())
        .anyMatch(option -> option.value().equals(of));
  }
}
