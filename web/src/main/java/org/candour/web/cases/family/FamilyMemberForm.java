package org.candour.web.cases.family;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.SubjectStorage;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.FamilyCommand;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.form.Option;
import org.candour.engine.family.Family;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.family.FamilyMember;
import org.candour.web.cases.CaseHeader;
import org.candour.web.cases.HideAddressQuestion;
import org.candour.web.common.Page;
import org.candour.web.common.form.EditedAnswers;
import org.candour.web.common.form.FieldError;
import org.candour.web.common.form.FormAnswers;
import org.candour.web.common.form.FormData;
import org.candour.web.common.form.FormFlow;
import org.candour.web.common.form.Question;

/**
 * The form that adds a relative or changes a member. A change saves only what the user edited.
 *
 * @param member the person to change; empty for a new relative
 */
record FamilyMemberForm(CaseView view, Optional<FamilyMember> member, FormData submitted) {
  private static final String PREFIX = "detail-";

  /** The details behind "More details", which is open if any has a value or an error. */
  private static final Set<String> FURTHER_DETAILS =
      Set.of(
          FamilyFields.OTHER_NAMES,
          FamilyFields.SECOND_RELATIONSHIP,
          FamilyFields.SECOND_RELATED_TO,
          FamilyFields.STATUS,
          FamilyFields.DIED_ON,
          FamilyFields.ETHNICITY,
          FamilyFields.DISABILITY);

  private boolean isSubject() {
    return member.filter(SubjectStorage::isNamedInCaseDetails).isPresent();
  }

  private Map<String, Value> stored() {
    return member.map(FamilyMember::details).orElse(Map.of());
  }

  private List<Field> fields() {
    if (isSubject()) {
      boolean mayBeUnborn =
          !Family.saysBorn(view.assessment().facts()) && !member.orElseThrow().hasDied();
      return HideAddressQuestion.without(
              FamilyFields.ofSubject(
                  view.framework(), view.assessment().types(), view.assessment().facts()))
          .stream()
          .filter(field -> mayBeUnborn || !FamilyFields.BEFORE_BIRTH.contains(field))
          .toList();
    }
    Family family = view.family();
    List<Option> people =
        new ArrayList<>(family.othersThan(member.map(FamilyMember::id).orElse("")));
    // Otherwise saving the form would relate them to the first person in the list.
    member.stream()
        .flatMap(found -> found.links().stream())
        .map(FamilyMember.Link::to)
        .filter(id -> people.stream().noneMatch(person -> person.id().equals(id)))
        .distinct()
        .forEach(id -> people.add(new Option(id, "A person who has been removed")));
    return HideAddressQuestion.without(FamilyFields.ofRelative(people));
  }

  private HideAddressQuestion hideAddress() {
    return HideAddressQuestion.about(
        member.map(FamilyMember::id).orElse(""), view, PREFIX + FamilyFields.HIDE_ADDRESS);
  }

  private EditedAnswers edits() {
    return new EditedAnswers(PREFIX, fields(), stored(), submitted);
  }

  List<FieldError> conflicts() {
    return edits().conflicts(field -> "A colleague");
  }

  List<FieldError> errors() {
    List<FieldError> errors = new ArrayList<>(conflicts());
    errors.addAll(FormAnswers.read(PREFIX, edits().editedFields(), submitted).errors());
    errors.addAll(hideAddress().errors(edits().changes(), submitted));
    if (view.family().hasSeveralSubjects()) {
      requirePerson(FamilyFields.RELATIONSHIP, FamilyFields.RELATED_TO, errors);
      requirePerson(FamilyFields.SECOND_RELATIONSHIP, FamilyFields.SECOND_RELATED_TO, errors);
    }
    return errors;
  }

  /** An unchanged relationship does not hold up another change, which may be a warning. */
  private void requirePerson(String relationship, String to, List<FieldError> errors) {
    if (edits().changes().containsKey(relationship) && submitted.text(PREFIX + to).isEmpty()) {
      errors.add(FieldError.input(PREFIX + to, "Select whose relative they are"));
    }
  }

  /** Returns the command, or empty if the form changes nothing. */
  Optional<CaseCommand> command() {
    Map<String, Value> changes = new HashMap<>(hideAddress().addTo(edits().changes(), submitted));
    edits().cleared().forEach(id -> changes.put(id, new Value.NotKnown()));
    changes
        .entrySet()
        .removeIf(
            change ->
                !stored().containsKey(change.getKey())
                    && isDefault(change.getKey(), change.getValue()));
    if (member.isEmpty()) {
      return Optional.of(new FamilyCommand.AddRelative(changes));
    }
    return changes.isEmpty()
        ? Optional.empty()
        : Optional.of(new FamilyCommand.ChangeFamilyMember(member.get().id(), changes));
  }

  /** The only subject is preselected, which says something only beside a new relationship. */
  private boolean isDefault(String detail, Value value) {
    String relationship =
        detail.equals(FamilyFields.RELATED_TO)
            ? FamilyFields.RELATIONSHIP
            : FamilyFields.SECOND_RELATIONSHIP;
    return value instanceof Value.NotKnown
        || (detail.endsWith(FamilyFields.RELATED_TO)
            && !view.family().hasSeveralSubjects()
            && !(edits().changes().get(relationship) instanceof Value.Choice)
            && value.displayText().equals(view.family().subjects().get(0).id()));
  }

  FormFlow flow() {
    Page layout = CaseHeader.subpage(view, title());
    return FormFlow.of("family/member.vm", layout, form -> page(form.errors()))
        .check(data -> errors())
        .eachRefusal(reason -> FieldError.atQuestion(reason, PREFIX, fields()));
  }

  private String title() {
    return member.isEmpty() ? "Add a family or household member" : "Change details";
  }

  FamilyMemberPage page(List<FieldError> errors) {
    String action =
        member.map(found -> FamilyMemberView.of(view, found).url()).orElse(FamilyPage.addUrl(view));
    boolean moreOpen =
        !errors.isEmpty() || stored().keySet().stream().anyMatch(FURTHER_DETAILS::contains);
    return new FamilyMemberPage(
        member
            .flatMap(FamilyMember::name)
            .map(name -> "Change " + name + "’s details")
            .orElse(title()),
        action,
        FamilyPage.url(view),
        member.isEmpty() || isSubject() ? "" : action + "/remove",
        member.isEmpty(),
        isSubject(),
        moreOpen,
        view.family().hasSeveralSubjects() ? "Select a person" : "",
        FamilyQuestions.of(PREFIX, fields(), edits().forRedisplay(), errors),
        hideAddress(),
        edits().shown());
  }

  /**
   * View model of the form that adds or changes a family member.
   *
   * @param removeUrl empty for the subject and for a new relative
   * @param personPrompt the blank choice of whose relative they are; empty if there is one subject
   * @param fingerprints the stored details that the form shows, for detecting concurrent edits
   */
  public record FamilyMemberPage(
      String heading,
      String action,
      String cancelUrl,
      String removeUrl,
      boolean adding,
      boolean subject,
      boolean moreOpen,
      String personPrompt,
      Map<String, Question> questions,
      HideAddressQuestion hideAddress,
      String fingerprints) {}
}
