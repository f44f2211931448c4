package org.candour.persistence;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.NamedQuery;
import jakarta.persistence.Query;
import jakarta.persistence.TypedQuery;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A thin JPA wrapper: named queries that return unmanaged entities, and writes that are flushed at
 * once, so that they reach the database in call order with the JDBC statements of the same
 * transaction. Entities have no relationships, so JPA could not order parent and child inserts
 * itself.
 */
record JpaRowAccess(EntityManager em) {
  <T> List<T> list(String query, Class<T> type, Parameters named) {
    return named(query, type, named).getResultList();
  }

  <T> List<T> list(String query, Class<T> type, Parameters named, int maximum) {
    return named(query, type, named).setMaxResults(maximum).getResultList();
  }

  <T, R> List<R> list(String query, Class<T> type, Parameters named, Function<T, R> toRow) {
    return list(query, type, named).stream().map(toRow).toList();
  }

  /** Runs a query that returns at most one result. */
  <T> Optional<T> find(String query, Class<T> type, Parameters named) {
    return list(query, type, named).stream().findFirst();
  }

  /** Runs an update or delete and returns the number of rows matched. */
  int executeUpdate(String query, Parameters named) {
    Query change = em.createNamedQuery(query);
    named.values().forEach(change::setParameter);
    return change.executeUpdate();
  }

  boolean changes(String query, Parameters named) {
    return executeUpdate(query, named) > 0;
  }

  void insert(Object row) {
    em.persist(row);
    em.flush();
    em.clear();
  }

  /** Inserts the row, or updates the stored row that has its key. */
  void merge(Object row) {
    em.merge(row);
    em.flush();
    em.clear();
  }

  private <T> TypedQuery<T> named(String query, Class<T> type, Parameters named) {
    TypedQuery<T> typed = em.createNamedQuery(query, type);
    named.values().forEach(typed::setParameter);
    return typed;
  }

  /**
   * Makes the named queries read-only and uncached. Done once at start-up, because setting the
   * hints per call would make EclipseLink prepare the query each time.
   */
  static void prepare(EntityManagerFactory factory) {
    EntityManager em = factory.createEntityManager();
    try {
      factory.getMetamodel().getEntities().stream()
          .flatMap(entity -> named(entity.getJavaType()))
          .forEach(
              name -> {
                Query query = em.createNamedQuery(name);
                query.setHint("eclipselink.read-only", "true");
                query.setHint("eclipselink.maintain-cache", "false");
                factory.addNamedQuery(name, query);
              });
    } finally {
      em.close();
    }
  }

  private static Stream<String> named(Class<?> entity) {
    return Arrays.stream(entity.getAnnotationsByType(NamedQuery.class))
        .filter(named -> named.query().startsWith("select"))
        .map(NamedQuery::name);
  }
}
