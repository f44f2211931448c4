package org.candour.application.people.organisations;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.application.common.command.OrganisationDetails;
import org.candour.application.common.request.CommandContext;
import org.candour.domain.body.Agency;
import org.candour.domain.body.Organisation;
import org.candour.domain.criteria.Value;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Referrer;
import org.candour.engine.people.Directory;

/**
 * The place in the directory of the organisation that sent a referral. Nobody has verified the
 * referrer's address, so they get no role or invitation, and nothing already listed is replaced.
 *
 * @param context the command's context, which now knows the organisation
 * @param agency the agency that the referral gave, or else the organisation; empty if it named
 *     neither
 */
public record ReferrerListing(CommandContext context, String agency) {
  /** Lists the organisation and the referrer in a referral's answers, unless they are listed. */
  public static ReferrerListing add(
      CommandContext context, String agency, Map<String, Value> answers) {
    String name = shortened(Referrer.detail(answers, Referrer.ORGANISATION).orElse(""));
    if (Organisation.nameKey(name).isEmpty()) {
      return new ReferrerListing(context, agency);
    }
    String id =
        context.caller().framework().policyAgencies().stream()
            .filter(known -> isSame(known.name(), name))
            .map(Agency::id)
            .findFirst()
            .orElseGet(() -> list(context, agency, name, answers));
    return new ReferrerListing(
        new CommandContext(context.reloaded().request(), context.options(), context.fileTexts()),
        agency.isEmpty() ? id : agency);
  }

  private static String list(
      CommandContext context, String agency, String name, Map<String, Value> answers) {
    var writer =
        new OrganisationWriter(
            new CommandContext(context.reloaded().request(), context.options().forFollowUp()));
    Directory directory = writer.context().data().directory();
    Optional<Organisation> listed = find(directory, name);
    if (listed.isEmpty()) {
      Framework framework = context.caller().framework();
      String id = directory.nextId(framework);
      String parent =
          framework
              .register()
              .agency(agency)
              .filter(known -> !known.isOrganisation())
              .map(Agency::id)
              .orElse("");
      writer.save(
          id,
          new OrganisationDetails(parent, name, "", Optional.empty(), Optional.empty()),
          false,
          referrer(answers));
      return id;
    }
    Organisation known = listed.get();
    if (known.referrer().isEmpty()
        && new AgencyContacts(context.request()).of(known.id()).isEmpty()) {
      writer.save(
          known.id(),
          new OrganisationDetails(
              known.agency(), known.name(), known.location(), known.mailbox(), known.telephone()),
          known.archived(),
          referrer(answers));
    }
    return known.id();
  }

  /** A name without its town is enough, unless several share it. */
  private static Optional<Organisation> find(Directory directory, String name) {
    List<Organisation> namesakes =
        directory.all().stream().filter(known -> isSame(known.name(), name)).toList();
    return directory.all().stream()
        .filter(known -> isSame(known.displayName(), name))
        .findFirst()
        .or(() -> namesakes.size() == 1 ? Optional.of(namesakes.get(0)) : Optional.empty());
  }

  private static Optional<Organisation.UnconfirmedContact> referrer(Map<String, Value> answers) {
    return Referrer.detail(answers, Referrer.NAME)
        .map(
            name ->
                new Organisation.UnconfirmedContact(
                    name,
                    Referrer.detail(answers, Referrer.EMAIL).orElse(""),
                    Referrer.detail(answers, Referrer.TELEPHONE).orElse("")));
  }

  private static boolean isSame(String name, String other) {
    return Organisation.nameKey(name).equals(Organisation.nameKey(other));
  }

  /** The form takes a longer name than the directory does. The referral keeps all of it. */
  private static String shortened(String name) {
    int limit = Organisation.MAX_NAME_LENGTH;
    return name.length() <= limit
        ? name
        : name.substring(0, Character.isLowSurrogate(name.charAt(limit)) ? limit - 1 : limit);
  }
}
