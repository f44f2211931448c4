package org.candour.deploy.benchmark;

import jakarta.annotation.PostConstruct;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MultivaluedHashMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.SecurityContext;
import jakarta.ws.rs.core.UriInfo;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.Proxy;
import java.security.Principal;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.application.Casework;
import org.candour.application.cases.files.FileStorageConfig;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.common.store.Store;
import org.candour.deploy.fixture.TestNode;
import org.candour.web.common.PageModel;
import org.candour.web.common.filter.ContactMenuFilter;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

/**
 * Runs the real controllers and the filter that completes a page's layout, without an application
 * server, so that a test can choose the clock and the state of the caches. It does not look up a
 * session or render the template.
 */
final class InProcessPages {
  private final Casework casework;
  private final TenantUser user;
  private final Map<Class<?>, Object> beans = new HashMap<>();

  InProcessPages(Casework casework, InstantSource clock, TenantUser user) {
    this.casework = casework;
    this.user = user;
    Principal principal = user.person()::value;
    beans.put(Casework.class, casework);
    beans.put(InstantSource.class, clock);
    beans.put(Store.class, casework.cases().queries().store());
    beans.put(ReferenceDataCache.class, casework.cases().queries().cache());
    beans.put(FileStorageConfig.class, TestNode.STORAGE);
    beans.put(Config.class, answering(Config.class, Map.of("getOptionalValue", Optional.empty())));
    beans.put(HttpServletRequest.class, answering(HttpServletRequest.class, Map.of()));

    beans.put(
        SecurityContext.class,
        answering(SecurityContext.class, Map.of("getUserPrincipal", principal)));
  }

  /**
   * Sends a GET to a controller, and returns the HTTP status.
   *
   * @param path the method's own path; empty if it has none
   * @param parameters the path and query parameters, other than the partnership
   */
  int get(Class<?> controller, String path, Map<String, String> parameters) {
    Map<String, String> all = new HashMap<>(parameters);
    all.put("partnership", user.partnership().value());
    beans.put(
        UriInfo.class,
        answering(
            UriInfo.class,
            Map.of("getPathParameters", new MultivaluedHashMap<String, String>(all))));
    Method method =
        Stream.of(controller.getMethods())
            .filter(candidate -> candidate.isAnnotationPresent(GET.class))
            .filter(candidate -> pathOf(candidate).equals(path))
            .findFirst()
            .orElseThrow();
    try {
      List<@Nullable Object> arguments = new ArrayList<>();
      for (Parameter parameter : method.getParameters()) {
        arguments.add(argument(parameter, parameter.getType(), all));
      }
      Response response = (Response) method.invoke(create(controller, all), arguments.toArray());
      if (response.getEntity() instanceof PageModel page) {
        create(ContactMenuFilter.class, all).withOwnMenu(page);
      }
      return response.getStatus();
    } catch (ReflectiveOperationException e) {
      if (e.getCause() instanceof WebApplicationException refused) {
        return refused.getResponse().getStatus();
      }
      throw new IllegalStateException(controller.getSimpleName() + " for " + user.person(), e);
    }
  }

  private static String pathOf(Method method) {
    return method.isAnnotationPresent(Path.class) ? method.getAnnotation(Path.class).value() : "";
  }

  private static @Nullable Object argument(
      AnnotatedElement element, Class<?> type, Map<String, String> parameters) {
    String name =
        element.isAnnotationPresent(PathParam.class)
            ? element.getAnnotation(PathParam.class).value()
            : element.getAnnotation(QueryParam.class).value();
    DefaultValue otherwise = element.getAnnotation(DefaultValue.class);
    String value = parameters.getOrDefault(name, otherwise == null ? null : otherwise.value());
    return type == int.class ? (Object) Integer.valueOf(value) : value;
  }

  private Object bean(Class<?> type) throws ReflectiveOperationException {
    if (beans.containsKey(type)) {
      return beans.get(type);
    }
    for (Method producer : Casework.class.getMethods()) {
      if (producer.getReturnType() == type && producer.getParameterCount() == 0) {
        return producer.invoke(casework);
      }
    }
    return create(type, Map.of());
  }

  private <T> T create(Class<T> type, Map<String, String> parameters)
      throws ReflectiveOperationException {
    Optional<Constructor<?>> injected =
        Stream.of(type.getDeclaredConstructors())
            .filter(candidate -> candidate.isAnnotationPresent(Inject.class))
            .findFirst();
    Constructor<?> constructor =
        injected.isPresent() ? injected.get() : type.getDeclaredConstructor();
    List<Object> arguments = new ArrayList<>();
    for (Class<?> parameter : constructor.getParameterTypes()) {
      arguments.add(bean(parameter));
    }
    constructor.setAccessible(true);
    T created = type.cast(constructor.newInstance(arguments.toArray()));
    for (Class<?> level = type; level != Object.class; level = level.getSuperclass()) {
      for (Field field : level.getDeclaredFields()) {
        if (field.isAnnotationPresent(Inject.class) || field.isAnnotationPresent(Context.class)) {
          field.setAccessible(true);
          field.set(created, bean(field.getType()));
        } else if (field.isAnnotationPresent(PathParam.class)
            || field.isAnnotationPresent(QueryParam.class)) {
          field.setAccessible(true);
          field.set(created, argument(field, field.getType(), parameters));
        }
      }
      for (Method method : level.getDeclaredMethods()) {
        if (method.isAnnotationPresent(PostConstruct.class)) {
          method.setAccessible(true);
          method.invoke(created);
        }
      }
    }
    return created;
  }

  /** Creates a stub that returns a fixed value for each named method, and otherwise null. */
  private static <T> T answering(Class<T> type, Map<String, Object> answers) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> answers.get(method.getName())));
  }
}
