package org.candour.deploy.simulation;

import java.time.LocalDate;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.candour.application.cases.returns.Respondents;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.cases.returns.ReturnView;
import org.candour.application.common.command.ProgressCommand;
import org.candour.application.common.command.ReturnChangeCommand;
import org.candour.application.common.command.ReturnCommand;
import org.candour.application.common.command.ReturnRequestCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListedTask;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.FieldKind;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.tenancy.PersonId;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.assessment.Offer;
import org.candour.engine.assessment.ReturnProposal;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.participants.AccessRecord;
import org.candour.engine.validation.Journal;

/** Requests, sends and chases what agencies owe. */
record ReturnWork(Visit visit) {
  /** How long after its due date a return is given up on. */
  private static final int DAYS_OF_CHASING = 4;

  /** If the form has no agency to ask, the person selects some. */
  String request() {
    try {
      return request(false);
    } catch (Attempts.Refusal refusal) {
      if (!refusal.getMessage().equals("Select at least one agency.")) {
        throw refusal;
      }
      return request(true);
    }
  }

  private String request(boolean mustSelect) {
    Step.Obligation duty = (Step.Obligation) visit.step();
    StepStatus returns = visit.review().step(duty.requests().orElse(duty.id())).orElseThrow();
    Set<String> agencies = new TreeSet<>();
    if (returns.step().owner() instanceof Owner.EachInvolvedAgency
        && (mustSelect || returns.agencies().isEmpty())) {
      agencies.addAll(
          visit.dice().shuffled(visit.world().cast().agencies()).stream()
              .filter(agency -> !returns.agencies().contains(agency))
              .limit(2)
              .toList());
    }
    Map<String, PersonId> contacts = new TreeMap<>();
    agencies.stream()
        .filter(agency -> visit.dice().oneIn(2))
        .forEach(agency -> contacts.put(agency, visit.world().cast().contacts(agency).get(0)));
    Map<String, Value> answers = Map.of();
    if (duty.requests().isPresent()) {
      new DocumentWork(visit).attach("", Optional.empty());
      answers = visit.answers(duty.questions(), "");
    }
    Optional<LocalDate> due =
        Optional.of(visit.today().plusDays(10))
            .filter(
                day ->
                    (returns.passedDate(visit.view().assessment().about()).isPresent()
                            && !(agencies.isEmpty() && returns.needingOwnDate().isEmpty()))
                        || returns.step().limits().stream()
                            .allMatch(limit -> limit.shape() instanceof TimeLimitShape.SetByCase));
    execute(
        new ReturnRequestCommand.RequestReturns(
            visit.task().review(),
            returns.step().id(),
            agencies,
            List.of(),
            contacts,
            Map.of(),
            Optional.empty(),
            due,
            Map.of(),
            answers,
            false));
    return "from " + agencies;
  }

  /** Deals with whatever the Returns tab shows for the step. */
  String chase() {
    String review = visit.task().review();
    String step = visit.task().step();
    Optional<ReturnProposal> proposal =
        ReturnProposal.pendingIn(visit.view().assessment(), visit.view().history()).stream()
            .filter(
                found ->
                    found.of().review().review().equals(review)
                        && found.of().duty().id().equals(step))
            .findFirst();
    if (proposal.isPresent()) {
      return answer(proposal.get(), visit.dice().oneIn(2));
    }
    Map<String, Respondents> respondents =
        visit.casework().returnRequests().respondents(visit.user(), visit.reference());
    Journal journal = Journal.of(visit.view().history());
    Set<String> owing = new LinkedHashSet<>(visit.status().awaited());
    AgencyReturn.of(visit.review(), visit.status()).stream()
        .filter(of -> !of.owedQuestions(journal, visit.view().assessment()).isEmpty())
        .forEach(of -> owing.add(of.agency()));
    for (String agency : owing) {
      boolean hasLeft =
          AccessRecord.of(journal)
              .representativesOf(agency)
              .contact()
              .filter(contact -> !visit.world().cast().everyone().contains(contact))
              .isPresent();
      if (hasLeft || !respondents.getOrDefault(agency, Respondents.NONE).conflicted().isEmpty()) {
        change(
            new ReturnChangeCommand.ChangeReturnContact(
                review,
                step,
                agency,
                Optional.of(visit.world().cast().addContact(agency)),
                Optional.empty(),
                false));
        return "new contact for " + agency;
      }
    }
    Set<String> awaited = new TreeSet<>(visit.status().awaited());
    for (AgencyReturn owed : AgencyReturn.of(visit.review(), visit.status())) {
      if (visit.review().type().asksForReturn(visit.step())
          && owed.status().isOwed()
          && owed.dueDate()
              .filter(due -> due.plusDays(DAYS_OF_CHASING).isBefore(visit.today()))
              .isPresent()) {
        change(new ReturnChangeCommand.CloseReturn(review, step, owed.agency(), Answers.TEXT));
        awaited.remove(owed.agency());
      }
    }
    if (awaited.isEmpty()) {
      return "closed as not received";
    }
    execute(new ReturnRequestCommand.ChaseReturns(review, step, awaited, Map.of(), false));
    return "reminded " + awaited;
  }

  /** If the policy allows no later date, the person declines instead. */
  private String answer(ReturnProposal proposal, boolean agree) {
    try {
      change(
          new ReturnChangeCommand.AnswerReturnProposal(
              visit.task().review(),
              visit.task().step(),
              proposal.of().agency(),
              proposal.sequence(),
              agree,
              Optional.of(visit.today().plusDays(3))
                  .filter(day -> agree && proposal.isOutOfDate(visit.today())),
              Answers.TEXT,
              false));
      return agree ? "agreed" : "declined";
    } catch (Attempts.Refusal refusal) {
      if (!agree || !refusal.getMessage().contains("is after the policy’s deadline")) {
        throw refusal;
      }
      return answer(proposal, false);
    }
  }

  String send() {
    String agency = visit.task().owner().agency().orElseThrow();
    Offer offer = visit.requireOffer(Offer.Act.DO);
    return Attempts.firstAccepted(visit.outcomes(offer), option -> send(agency, offer, option));
  }

  private void send(String agency, Offer offer, String option) {
    String review = visit.task().review();
    Optional<String> answer = Optional.of(option).filter(id -> !id.isEmpty());
    new DocumentWork(visit).attach(option, Optional.of(agency));
    Map<String, Value> answers = visit.answers(offer.questions(), option);
    if (visit.review().type().isOfCase()) {
      visit.execute(
          new ProgressCommand.DoStep(review, offer.step(), Optional.of(agency), answer, answers));
      return;
    }
    ReturnLocator locator = new ReturnLocator(visit.reference(), review, offer.step(), agency);
    ReturnView form =
        visit
            .casework()
            .returns()
            .view(visit.user(), locator)
            .orElseThrow(() -> new Attempts.Refusal("The return's page is not found."));
    form.questions().stream()
        .filter(
            question ->
                question.field().kind() == FieldKind.NARRATIVE
                    && question.applies(option, visit.facts()))
        .forEach(
            question -> answers.putIfAbsent(question.field().id(), new Value.Text(Answers.TEXT)));
    if (!form.duty().agreedFirst()) {
      execute(
          visit.user(),
          new ReturnCommand.SendReturn(review, offer.step(), agency, answer, answers, form.seen()));
      return;
    }
    execute(
        visit.user(),
        new ReturnCommand.SaveReturn(review, offer.step(), agency, answers, form.seen()));
    Map<String, Integer> seen =
        visit.casework().returns().view(visit.user(), locator).orElseThrow().seen();
    PersonId manager =
        form.colleagues().stream()
            .findFirst()
            .map(ReturnView.Colleague::person)
            .orElseGet(() -> visit.world().cast().addContact(agency));
    execute(
        visit.user(),
        new ReturnCommand.RequestManagerApproval(
            review, offer.step(), agency, manager, answer, seen));
    TenantUser approver = visit.world().cast().user(manager);
    if (visit
        .world()
        .homeTasks(approver)
        .noneMatch(task -> task.kind() == ListedTask.Kind.RETURN_APPROVAL)) {
      throw new Attempts.Refusal("The manager is not asked to approve the return.");
    }
    visit.world().openCase(approver, visit.reference());
    execute(
        approver,
        new ReturnCommand.SendReturn(review, offer.step(), agency, answer, Map.of(), seen));
  }

  private void execute(TenantUser user, ReturnCommand command) {
    Attempts.submit(visit.casework().returns()::execute, user, visit.reference(), command);
  }

  private void execute(ReturnRequestCommand command) {
    visit.submit(visit.casework().returnRequests()::execute, command);
  }

  private void change(ReturnChangeCommand command) {
    visit.submit(visit.casework().returnRequests()::change, command);
  }
}
