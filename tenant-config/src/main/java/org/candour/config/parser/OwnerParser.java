package org.candour.config.parser;

import jakarta.ws.rs.POST;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.yaml.YamlNode;
import org.candour.config.yaml.YamlSection;
import org.candour.domain.pathway.Owner;

/**
 * Parses an owner: a post, a body, an agency, a tag, a body's chair, each involved agency, every
 * agency (optionally with a tag), or an external party.
 */
final class OwnerParser {
  private static final String CHAIR_OF = "chair of ";
  private static final String EVERY = "every ";
  private static final String EACH_INVOLVED = "each involved agency";
  private static final String EVERY_AND_INVOLVED = "every agency and involved organisation";

  /**
   * The accepted phrases for a review's involved agencies as recipients. Those for the referrer
   * follow.
   */
  private static final Set<String> INVOLVED =
      Set.of(
          EACH_INVOLVED,
          "each agency involved",
          "every agency involved",
          "the agencies involved",
          "the involved agencies");

  private static final Set<String> REFERRED =
      Set.of("whoever referred", "the agency that referred", "the referrer");

  private final SymbolTable names;
  private final NationalRuleParser national;

  OwnerParser(FrameworkParseContext context) {
    this.names = context.names();
    this.national = context.national();
  }

  /** Parses a step's owner. A missing owner has its own kind of error. */
  Owner responsible(YamlSection section) {
    Optional<YamlNode> node = section.node("who");
    if (node.isEmpty()) {
      section.reportMissingKey("who", Kind.OWNER_NOT_SAID);
    }
    return node.flatMap(section::text).map(this::owner).orElse(new Owner.Outside("nobody"));
  }

  List<Owner> all(YamlSection section, String key) {
    return section.texts(key).stream().map(this::owner).toList();
  }

  Owner owner(YamlNode.Text reference) {
    String id = reference.text();
    if (id.equals(EACH_INVOLVED)) {
      return new Owner.EachInvolvedAgency("each involved agency");
    }
    if (id.equals(EVERY_AND_INVOLVED)) {
      return new Owner.EveryAgency(Optional.empty(), id, true);
    }
    if (id.startsWith(EVERY)) {
      return every(new YamlNode.Text(reference.location(), id.substring(EVERY.length())));
    }
    if (id.startsWith(CHAIR_OF)) {
      String body =
          names.check(
              SymbolKind.BODY,
              new YamlNode.Text(reference.location(), id.substring(CHAIR_OF.length())));
      return new Owner.ChairOf(
          body, "the chair of the " + names.displayName(SymbolKind.BODY, body));
    }
    return names.owner(reference).map(kind -> owner(kind, id)).orElse(new Owner.Outside(id));
  }

  private Owner every(YamlNode.Text which) {
    if (which.text().equals("agency")) {
      return new Owner.EveryAgency(Optional.empty(), "every agency");
    }
    String tag = names.check(SymbolKind.TAG, which);
    return new Owner.EveryAgency(
        Optional.of(tag), "every agency of this kind: " + names.displayName(SymbolKind.TAG, tag));
  }

  private Owner owner(SymbolKind kind, String id) {
    String called = names.displayName(kind, id);
    return switch (kind) {
      case TAG -> new Owner.AgencyTagged(id, called);
      case AGENCY -> new Owner.OfAgency(id, called);
      case POST -> new Owner.HolderOf(id, called);
      case BODY -> new Owner.OfBody(id, called);
      default -> new Owner.Outside(called, national.isPanel(id, called));
    };
  }

  /**
   * Parses a recipient: an id, a body's chair, or free text for a party with no id. Warns if the
   * free text is the name of an item that has an id.
   */
  Owner recipient(YamlNode.Text reference) {
    String id = reference.text();
    if (id.startsWith(CHAIR_OF) && names.has(SymbolKind.BODY, id.substring(CHAIR_OF.length()))) {
      return owner(reference);
    }
    if (!id.contains(" ")) {
      return names.owner(reference).map(kind -> owner(kind, id)).orElse(new Owner.Outside(id));
    }
    if (INVOLVED.contains(id)) {
      return new Owner.EachInvolvedAgency(id);
    }
    if (REFERRED.contains(id)) {
      return new Owner.WhoeverReferred(id);
    }
    if (id.equals("every agency")) {
      return new Owner.EveryAgency(Optional.empty(), id);
    }
    names
        .findIdByName(id)
        .ifPresent(matchingId -> names.warnNameInsteadOfId(reference, matchingId));
    return new Owner.Outside(id, national.isPanel(id, id));
  }
}
