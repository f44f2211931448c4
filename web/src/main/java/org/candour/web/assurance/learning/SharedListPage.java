package org.candour.web.assurance.learning;

import java.util.List;
import org.candour.application.assurance.learning.SharedLearning;
import org.candour.application.common.request.Caller;
import org.candour.domain.pathway.PublicationRules;
import org.candour.web.common.Link;

/**
 * View model of the list of bulletins and learning events.
 *
 * @param registers where a bulletin that belongs to no review is begun
 */
public record SharedListPage(
    List<Link> sections,
    List<SharedLearningLine> bulletins,
    List<SharedLearningLine> events,
    List<Link> registers) {
  static SharedListPage of(Caller caller, List<SharedLearning> items) {
    return new SharedListPage(
        LearningUrls.sections(caller, false),
        items.stream()
            .filter(item -> item.bulletin().isPresent())
            .map(SharedLearningLine::of)
            .toList(),
        items.stream()
            .filter(item -> item.event().isPresent())
            .map(SharedLearningLine::of)
            .toList(),
        caller.framework().matterTypes().stream()
            .filter(
                type ->
                    caller.canManageCases()
                        && type.steps().stream()
                            .flatMap(step -> PublicationRules.of(step).stream())
                            .anyMatch(PublicationRules::toEveryAgency))
            .map(
                type ->
                    Link.to(
                        type.matter().orElseThrow().register(),
                        LearningUrls.register(caller, type)))
            .toList());
  }
}
