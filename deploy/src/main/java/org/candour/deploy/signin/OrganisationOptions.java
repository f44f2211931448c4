package org.candour.deploy.signin;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The arguments of {@code add-organisation}.
 *
 * @param alias the organisation's id in the realm, and its {@code identity_provider} claim
 * @param client the client id that its provider has given the realm
 * @param ownMfa whether it enforces MFA itself; otherwise the realm asks for a second factor
 */
record OrganisationOptions(
    String alias, String name, List<String> domains, String issuer, String client, boolean ownMfa) {
  private static final String USAGE =
      "Usage: java -jar candour.jar add-organisation ALIAS --name NAME --domains DOMAIN,... --issuer URL --client ID [--own-mfa]";

  private static final Set<String> REQUIRED = Set.of("--name", "--domains", "--issuer", "--client");
  private static final Pattern ALIAS = Pattern.compile("[a-z0-9][a-z0-9-]{0,39}");
  private static final Pattern DOMAIN =
      Pattern.compile("([a-z0-9][a-z0-9-]{0,62}\\.){1,10}[a-z]{2,63}");

  static OrganisationOptions parse(List<String> arguments) throws SetupException {
    if (arguments.isEmpty() || arguments.get(0).startsWith("--")) {
      throw new SetupException(USAGE);
    }
    Map<String, String> options = new HashMap<>();
    boolean ownMfa = false;
    Iterator<String> words = arguments.listIterator(1);
    while (words.hasNext()) {
      String option = words.next();
      if (option.equals("--own-mfa")) {
        ownMfa = true;
      } else if (!REQUIRED.contains(option)
          || !words.hasNext()
          || options.put(option, words.next().strip()) != null) {
        throw new SetupException(USAGE);
      }
    }
    if (!options.keySet().equals(REQUIRED) || options.containsValue("")) {
      throw new SetupException(USAGE);
    }
    if (!ALIAS.matcher(arguments.get(0)).matches()) {
      throw new SetupException(
          "The alias must be up to 40 lower-case letters, digits and hyphens.");
    }
    return new OrganisationOptions(
        arguments.get(0),
        options.getOrDefault("--name", ""),
        domains(options.getOrDefault("--domains", "")),
        options.getOrDefault("--issuer", ""),
        options.getOrDefault("--client", ""),
        ownMfa);
  }

  private static List<String> domains(String list) throws SetupException {
    List<String> domains =
        Arrays.stream(list.toLowerCase(Locale.ROOT).split(",", -1))
            .map(String::strip)
            .distinct()
            .toList();
    for (String domain : domains) {
      if (!DOMAIN.matcher(domain).matches()) {
        throw new SetupException(
            "“" + domain + "” is not an email domain, such as example.nhs.uk.");
      }
    }
    return domains;
  }
}
