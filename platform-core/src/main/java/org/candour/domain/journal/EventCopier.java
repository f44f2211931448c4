package org.candour.domain.journal;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;

/**
 * Copies any event with other answers, so that no event can forget to let its personal values be
 * erased.
 */
final class EventCopier {
  private static final ClassValue<Optional<Shape>> SHAPES =
      new ClassValue<>() {
        @Override
        protected Optional<Shape> computeValue(Class<?> type) {
          return shapeOf(type);
        }
      };

  private record Shape(Constructor<?> constructor, List<Method> accessors, int answersIndex) {}

  private EventCopier() {}

  /** Returns the event itself if it has no component called {@code answers}. */
  static JournalEvent withAnswers(JournalEvent event, Map<String, Value> answers) {
    return SHAPES.get(event.getClass()).map(shape -> copy(event, shape, answers)).orElse(event);
  }

  private static JournalEvent copy(JournalEvent event, Shape shape, Map<String, Value> answers) {
    try {
      Object[] arguments = new Object[shape.accessors().size()];
      for (int i = 0; i < arguments.length; i++) {
        arguments[i] = i == shape.answersIndex() ? answers : shape.accessors().get(i).invoke(event);
      }
      return (JournalEvent) shape.constructor().newInstance(arguments);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Cannot copy " + event.getClass(), e);
    }
  }

  private static Optional<Shape> shapeOf(Class<?> type) {
    List<Method> accessors =
        Stream.of(type.getRecordComponents()).map(RecordComponent::getAccessor).toList();
    int answersIndex = accessors.stream().map(Method::getName).toList().indexOf("answers");
    if (answersIndex < 0) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new Shape(
              type.getConstructor(
                  accessors.stream().map(Method::getReturnType).toArray(Class<?>[]::new)),
              accessors,
              answersIndex));
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(type + " is not a public record", e);
    }
  }
}
