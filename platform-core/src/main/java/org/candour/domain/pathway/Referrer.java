package org.candour.domain.pathway;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.body.Register;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.rule.Reason;

/**
 * The person for whom the business unit records a referral. Their details are answers of the
 * referral, the same in every framework.
 */
public final class Referrer {
  public static final String NAME = "referred-by-name";
  public static final String ORGANISATION = "referred-by-organisation";
  public static final String EMAIL = "referred-by-email";
  public static final String TELEPHONE = "referred-by-telephone";

  /** Stands for the agency of a referral that has none. */
  public static final String UNLISTED = "An organisation that is not listed";

  public static final List<Field> FIELDS =
      List.of(
          field(NAME, "Referrer’s name"),
          field(ORGANISATION, "Referrer’s organisation"),
          field(EMAIL, "Referrer’s email address"),
          field(TELEPHONE, "Referrer’s telephone number"));

  private Referrer() {}

  private static Field field(String id, String label) {
    return Field.ofPersonal(id, label, FieldKind.TEXT);
  }

  public static Optional<Field> field(String id) {
    return FIELDS.stream().filter(field -> field.id().equals(id)).findFirst();
  }

  /** Returns one detail, unless it is blank or erased. */
  public static Optional<String> detail(Map<String, Value> answers, String id) {
    return answers.getOrDefault(id, new Value.Nil()).open() instanceof Value.Text text
            && !text.text().isBlank()
        ? Optional.of(text.text())
        : Optional.empty();
  }

  /** Names the agency of a referral, without any typed text. */
  public static String agencyName(Register register, String agency) {
    return agency.isEmpty() ? UNLISTED : register.agencyName(agency);
  }

  /**
   * Asks for what a person without an account has left out. The telephone number is the way to
   * reach them if they mistype their address.
   */
  public static List<Reason> missing(Map<String, Value> answers) {
    return Stream.of(
            Reason.input(NAME, "Enter your name."),
            Reason.input(EMAIL, "Enter your work email address."),
            Reason.input(TELEPHONE, "Enter your work telephone number."))
        .filter(reason -> detail(answers, reason.field().orElseThrow()).isEmpty())
        .toList();
  }

  /** Asks for the name of an organisation that is not listed, unless it is given. */
  public static Optional<Reason> missingOrganisation(Map<String, Value> answers) {
    return detail(answers, ORGANISATION).isPresent()
        ? Optional.empty()
        : Optional.of(Reason.input(ORGANISATION, "Enter the name of the organisation."));
  }

  /** Checks that each detail is a line of text. */
  public static List<Reason> validate(Map<String, Value> answers) {
    return FIELDS.stream()
        .flatMap(
            field -> Optional.ofNullable(answers.get(field.id())).flatMap(field::validate).stream())
        .toList();
  }
}
