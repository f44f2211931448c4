package org.candour.web.assurance.scrutiny;

import java.security.SecureRandom;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.application.common.command.InclusiveDateRange;
import org.candour.application.common.command.SamplingCommand;
import org.candour.application.common.request.Caller;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.rule.Reason;
import org.candour.engine.scrutiny.SampleDraw;
import org.candour.engine.scrutiny.SamplingFrame;
import org.candour.web.common.form.DateInput;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.Question.Parts;
import org.candour.web.common.form.Question.Pick;
import org.candour.web.reporting.comparison.PartnershipComparisonPage;

/**
 * The form on which a scrutineer specifies a sample.
 *
 * @param isNew whether it has not been submitted yet, so that it shows defaults
 */
record SampleForm(Caller caller, FormData submitted, LocalDate today, boolean isNew) {
  static final String FROM = "from";
  static final String TO = "to";
  static final String CONCEPT = "concept";
  static final String SIZE = "size";
  static final String SEED = "seed";
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final int DEFAULT_SIZE = 10;
  private static final int MIN_SEED = 10_000_000;
  private static final int DIGITS = 6;

  Parts from() {
    return isNew ? parts(InclusiveDateRange.yearTo(today).from()) : Parts.of(FROM, submitted);
  }

  Parts to() {
    return isNew ? parts(today) : Parts.of(TO, submitted);
  }

  private static Parts parts(LocalDate day) {
    return new Parts(
        Integer.toString(day.getDayOfMonth()),
        Integer.toString(day.getMonthValue()),
        Integer.toString(day.getYear()),
        "");
  }

  String size() {
    return isNew ? Integer.toString(DEFAULT_SIZE) : submitted.text(SIZE);
  }

  /** Returns the submitted seed, or a random one for a new form. */
  String seed() {
    return isNew ? Integer.toString(MIN_SEED + RANDOM.nextInt(MIN_SEED * 9)) : submitted.text(SEED);
  }

  /** Returns the partnership's current kinds of review, plus "any". */
  List<Pick> kinds() {
    List<Pick> kinds = new ArrayList<>();
    kinds.add(new Pick("", "All types of review", submitted.text(CONCEPT).isEmpty()));
    concepts()
        .forEach(
            c ->
                kinds.add(
                    new Pick(
                        c, PartnershipComparisonPage.capitalise(c), submitted.is(CONCEPT, c))));
    return kinds;
  }

  private List<String> concepts() {
    return caller.framework().caseTypes().stream()
        .map(ReviewType::concept)
        .distinct()
        .sorted()
        .toList();
  }

  List<FieldError> errors() {
    List<FieldError> errors = new ArrayList<>();
    errors(FROM, "The start date", errors);
    errors(TO, "The end date", errors);
    if (errors.isEmpty() && day(TO).orElse(today).isBefore(day(FROM).orElse(today))) {
      errors.add(FieldError.input(TO, "The end date must be the same as or after the start date"));
    }
    if (!submitted.text(CONCEPT).isEmpty() && !concepts().contains(submitted.text(CONCEPT))) {
      errors.add(FieldError.input(CONCEPT, "Select a type of review from the list"));
    }
    int size = number();
    if (size < 1 || size > SampleDraw.MOST) {
      errors.add(
          FieldError.input(
              SIZE, "The number of cases must be a whole number from 1 to " + SampleDraw.MOST));
    }
    if (!SampleDraw.isSeed(submitted.text(SEED))) {
      errors.add(
          FieldError.input(
              SEED,
              "The seed must be 1 to "
                  + SampleDraw.LONGEST_SEED
                  + " letters (a to z), numbers or hyphens, with no spaces"));
    }
    return errors;
  }

  private void errors(String field, String name, List<FieldError> errors) {
    DateInput dated = DateInput.read(field, submitted);
    dated.errors().ifPresent(w -> errors.add(FieldError.input(field, name + " " + w)));
    if (dated.when().isEmpty() && dated.errors().isEmpty()) {
      errors.add(FieldError.input(field, "Enter the " + name.substring("The ".length())));
    }
  }

  private Optional<LocalDate> day(String field) {
    return DateInput.read(field, submitted).when().map(w -> w.day());
  }

  private int number() {
    return submitted.text(SIZE).matches("[0-9]{1," + DIGITS + "}")
        ? Integer.parseInt(submitted.text(SIZE))
        : 0;
  }

  /** Maps a refusal reason from the engine to the field it concerns. */
  FieldError errors(Reason reason) {
    return FieldError.of(
        reason, reason.field().filter(List.of(FROM, TO, CONCEPT, SIZE, SEED)::contains).orElse(""));
  }

  /** Returns the cases that the form asks for; empty while its dates cannot be read. */
  Optional<SamplingFrame> frame() {
    Optional<String> concept = Optional.of(submitted.text(CONCEPT)).filter(concepts()::contains);
    return isNew
        ? Optional.of(new SamplingFrame(InclusiveDateRange.yearTo(today).from(), today, concept))
        : day(FROM).flatMap(from -> day(TO).map(to -> new SamplingFrame(from, to, concept)));
  }

  /** Builds the command. Call only if the form is valid. */
  SamplingCommand.DrawSample command() {
    return new SamplingCommand.DrawSample(
        new SamplingFrame(
            day(FROM).orElseThrow(),
            day(TO).orElseThrow(),
            Optional.of(submitted.text(CONCEPT)).filter(c -> !c.isEmpty())),
        number(),
        submitted.text(SEED));
  }
}
