#pragma once

#include <QtGlobal>

/// \file
/// Defines the macros that export the public classes and functions from the shared libraries.

#if !defined(DAYBOOKSYNC_SHARED)
#define DAYBOOKSYNC_EXPORT
#elif defined(DAYBOOKSYNC_BUILDING_CORE)
#define DAYBOOKSYNC_EXPORT Q_DECL_EXPORT
#else
#define DAYBOOKSYNC_EXPORT Q_DECL_IMPORT
#endif

#if !defined(DAYBOOKSYNC_SHARED)
#define DAYBOOKSYNC_WIDGETS_EXPORT
#elif defined(DAYBOOKSYNC_BUILDING_WIDGETS)
#define DAYBOOKSYNC_WIDGETS_EXPORT Q_DECL_EXPORT
#else
#define DAYBOOKSYNC_WIDGETS_EXPORT Q_DECL_IMPORT
#endif
