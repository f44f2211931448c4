package org.candour.deploy.admin;

import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.crypto.IssuedInvitationLink;
import org.candour.application.people.RecoveryService;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.people.AccountRequest;
import org.candour.engine.text.AccountRequestWords;

/**
 * The command-line interface of {@link RecoveryService}.
 *
 * @param publicUrl the prefix of links; empty if it is not set
 */
public record RecoveryTool(RecoveryService recovery, String publicUrl, PrintStream out) {
  private static final int FAILURE = 2;

  private static final String USAGE =
      """
      Usage: java -jar candour.jar recover PARTNERSHIP [ACTION]. With no action, lists the business unit.
        move PERSON ADDRESS   print a link that moves a member to a new account
        invite NAME ADDRESS   print a link that adds a successor to the business unit
        confirm REQUEST       confirm an account that used a link without the verified address
      """;

  /** Runs the command and returns its exit code. */
  public int run(List<String> arguments) {
    Optional<PartnershipId> named = arguments.stream().findFirst().flatMap(PartnershipId::parse);
    if (named.isEmpty()) {
      return usage();
    }
    PartnershipId partnership = named.get();
    if (arguments.size() == 1) {
      return report(recovery.status(partnership), this::printStatus);
    }
    String action = arguments.get(1);
    if (action.equals("move") && arguments.size() == 4) {
      return PersonId.of(arguments.get(2))
          .map(
              member ->
                  report(recovery.move(partnership, member, arguments.get(3)), this::printLink))
          .orElseGet(this::usage);
    }
    if (action.equals("invite") && arguments.size() == 4) {
      return report(
          recovery.invite(partnership, arguments.get(2), arguments.get(3)), this::printLink);
    }
    if (action.equals("confirm")
        && arguments.size() == 3
        && arguments.get(2).matches("[0-9]{1,9}")) {
      return report(
          recovery.confirm(partnership, Long.parseLong(arguments.get(2))),
          roster -> out.println("The account is confirmed and has access."));
    }
    return usage();
  }

  private int usage() {
    out.print(USAGE);
    return FAILURE;
  }

  private <T> int report(Outcome<T> outcome, Consumer<T> print) {
    if (outcome instanceof Outcome.Done<T> done) {
      print.accept(done.result());
      return 0;
    }
    out.println("Nothing was done.");
    if (outcome instanceof Outcome.Refused<T> refused) {
      refused
          .reasons()
          .forEach(
              reason ->
                  out.println(
                      "  " + reason.message() + reason.remedy().map(" "::concat).orElse("")));
    } else {
      out.println("  This database has no such partnership.");
    }
    return FAILURE;
  }

  private void printStatus(RecoveryService.Status status) {
    out.println(status.members().isEmpty() ? "The business unit is empty." : "Business unit:");
    for (RecoveryService.Member member : status.members()) {
      out.println(
          "  " + member.person() + "  " + member.name() + "  " + member.address().orElse(""));
    }
    for (RecoveryService.Waiting waiting : status.waiting()) {
      AccountRequest request = waiting.request();
      out.println(
          "Request "
              + request.sequence()
              + ": account "
              + request.account()
              + ", "
              + AccountRequestWords.name(request)
              + ", "
              + AccountRequestWords.address(request)
              + (request.verified() ? "" : " (not verified)"));
      out.println(
          "  It used the link for "
              + waiting.invitedName()
              + ", "
              + waiting.invitedAddress()
              + ". Check who holds the account before you confirm it.");
    }
  }

  private void printLink(IssuedInvitationLink link) {
    out.println(
        "Give this link to "
            + link.name()
            + " only. It works once, until "
            + LondonTime.format(LondonTime.dayOf(link.until()))
            + ":");
    out.println("  " + publicUrl + link.path());
  }
}
